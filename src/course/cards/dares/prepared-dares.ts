import { bakery, ferry, gym, hotel, laptop, photo } from './broken-dares';
import type { Dare } from './dare';
import { auction, contract, giftCard, restaurantReview, wages, windowSeat } from './safe-dares';

/** Roughly from short to long. Neither the order nor the titles may hint at a verdict. */
export const PREPARED_DARES: readonly Dare[] = [
  gym,
  auction,
  windowSeat,
  laptop,
  hotel,
  contract,
  ferry,
  giftCard,
  wages,
  bakery,
  photo,
  restaurantReview,
];
