/** Links that once froze the page for seconds or minutes. Each ends in a sentence, after a bounded amount of work. */

import { expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { readCatalogue } from '#/course/catalogue/read';
import { loadProtocol } from '#/protocols';
import { openLink } from './open';

const { catalogue } = readCatalogue({
  lessons: [],
  scenarios: [
    { from: 'raft', data: await scenarioLoaders.raft() },
    { from: 'register', data: await scenarioLoaders.register() },
  ],
});

/** Every message of a Raft cluster that holds elections without a pause is copied, and none arrives for two hours. */
const copies =
  '#s=v1.hVTLboMwEPyXPXMAkigJ_9BT2lOUg0OWxArYyJg0FeLfu-umRVa1wAUzzMw-EDPAA4osATRXbTAcuxKNctpCAU5VHhK4qe5GTzussh2ukZAHEZTxUAzQKqeajk9YY-m1NW_afBDArr-Ier6QRj3f0TVQpCNXcrolk-MAim5pAqVtGmUu7PZAd-YW-poL1trcyYGYlbMkh0NGqOcmDzmMyYTnf3gW4RN_FeGrRf46wteL_E2EbwT-1KfUjzSX1I_El_qJ-VNdyV_qU_KP-ZOPxI_qqlqX_OFnV_1DElXCQhZUwpgLKmFpCyphFf9UZ3te2gVTBIWwhxmFsIMZhTD_jEKYPShOSfjxQ6zUyqMpv0LWOFtpyoOCgsJ0nhMogZ5Y2zx9XRQrl76l_ZGKEmcc2evTunttFeXK8cS547HlMKE3Ze8669hbmws-QwiFLGIffcWOzpDv08023ZcwfgM';
/** Somebody writes a text of 60,000 letters, and one of 12,000. */
const long =
  '#s=v1.7c1LbsIwFAXQvbxxBqGiUGUjHVQdpMQFq5CgBCgSyt7rsIoOzpnYvn6fR9yiWVWR-n3u0_M67VLfjnmIJsa0z9MljVHFoZ0OJanXm9W6XnclKR_nKZqPR-S-S_do6iray_PYDadT23fRlPFp_Cp9ub8NP6l09UNX1kR7zLvlOZyXou-S_I75siS39nhdKt4BAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA_pmY5_mzit11nIYxmkfkvkv3aDZVtJdoti_1Yq6iy_s0lSRWm7fv1-22jvkP';
const letters =
  '#s=v1.7dpBcgIhEIXhu_R6FpiaaMlFskhlgQOOVBQsGCepsrh7GuMhXPzfBnh0wwX6LqvYzSAhzTGFx7ZOIbkSs1gpYY51CUUGObl60sSM281oRq-JXlyr2M-7xOTDr1gziFsey5QvF5e8WH0-lIP2xbTm76BdKXv9Rtw5Tv2Yr73oqMlPiUtPVne-9YoPAAAAAAAAAAAAAAAAAAAAAABegLTWvnRU_lZqLn0I_jlFv_2fot-9ma4N4uMcqiay94f9-3FnpP0B';

it.each([
  ['copies that never arrive', copies, /More than 50000 messages and timers are under way|has changed/],
  ['a text of 60,000 letters', long, /op\.value: must have at most 400 letters/],
  ['a text of 12,000 letters', letters, /op\.value: must have at most 400 letters/],
])('%s', async (_, text, reason) => {
  const opened = await openLink(text, catalogue, loadProtocol);
  expect(opened).toMatchObject({ ok: false, reason: expect.stringMatching(reason) });
});
