/** Regression tests: links that once froze the page must be rejected after bounded work. */

import { expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { parseCatalogue } from '#/course/parse-catalogue';
import { loadProtocol } from '#/protocols';
import { openLink } from './open';

const { catalogue } = parseCatalogue({
  lessons: [],
  scenarios: [
    { source: 'raft', data: await scenarioLoaders.raft() },
    { source: 'register', data: await scenarioLoaders.register() },
  ],
});

/** A Raft cluster holds constant elections, and every message is duplicated and delayed by two hours. */
const endlessDuplicates =
  '#s=v1.hVTLboMwEPyXPXMAkigJ_9BT2lOUg0OWxArYyJg0FeLfu-umRVa1wAUzzMw-EDPAA4osATRXbTAcuxKNctpCAU5VHhK4qe5GTzussh2ukZAHEZTxUAzQKqeajk9YY-m1NW_afBDArr-Ier6QRj3f0TVQpCNXcrolk-MAim5pAqVtGmUu7PZAd-YW-poL1trcyYGYlbMkh0NGqOcmDzmMyYTnf3gW4RN_FeGrRf46wteL_E2EbwT-1KfUjzSX1I_El_qJ-VNdyV_qU_KP-ZOPxI_qqlqX_OFnV_1DElXCQhZUwpgLKmFpCyphFf9UZ3te2gVTBIWwhxmFsIMZhTD_jEKYPShOSfjxQ6zUyqMpv0LWOFtpyoOCgsJ0nhMogZ5Y2zx9XRQrl76l_ZGKEmcc2evTunttFeXK8cS547HlMKE3Ze8669hbmws-QwiFLGIffcWOzpDv08023ZcwfgM';
/** Writes of a 60,000-character and a 12,000-character value. */
const hugeValue =
  '#s=v1.7c1LbsIwFAXQvbxxBqGiUGUjHVQdpMQFq5CgBCgSyt7rsIoOzpnYvn6fR9yiWVWR-n3u0_M67VLfjnmIJsa0z9MljVHFoZ0OJanXm9W6XnclKR_nKZqPR-S-S_do6iray_PYDadT23fRlPFp_Cp9ub8NP6l09UNX1kR7zLvlOZyXou-S_I75siS39nhdKt4BAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA_pmY5_mzit11nIYxmkfkvkv3aDZVtJdoti_1Yq6iy_s0lSRWm7fv1-22jvkP';
const largeValue =
  '#s=v1.7dpBcgIhEIXhu_R6FpiaaMlFskhlgQOOVBQsGCepsrh7GuMhXPzfBnh0wwX6LqvYzSAhzTGFx7ZOIbkSs1gpYY51CUUGObl60sSM281oRq-JXlyr2M-7xOTDr1gziFsey5QvF5e8WH0-lIP2xbTm76BdKXv9Rtw5Tv2Yr73oqMlPiUtPVne-9YoPAAAAAAAAAAAAAAAAAAAAAABegLTWvnRU_lZqLn0I_jlFv_2fot-9ma4N4uMcqiay94f9-3FnpP0B';

it.each([
  [
    'copies that never arrive',
    endlessDuplicates,
    /More than 50000 messages and timers are under way|has changed/,
  ],
  ['a text of 60,000 characters', hugeValue, /op\.value: must have at most 400 characters/],
  ['a text of 12,000 characters', largeValue, /op\.value: must have at most 400 characters/],
])('%s', async (_, text, reason) => {
  const opened = await openLink(text, catalogue, loadProtocol);
  expect(opened).toMatchObject({ ok: false, reason: expect.stringMatching(reason) });
});
