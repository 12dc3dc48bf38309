// The monthly cost of observed traffic.

import listPrices from './list-prices.js';

const HOURS_PER_MONTH = 730;

export const DEFAULT_PRICES = { ...listPrices, utilizationPercent: 70 };

/**
 * @param {{units: number, peakPerSecond: number, seconds: number}} usage `units` were consumed in `seconds`
 * @param {'Read' | 'Write'} access
 * @param {typeof DEFAULT_PRICES} prices
 */
export function monthlyCost({ units, peakPerSecond, seconds }, access, prices) {
  const perMillion = access === 'Read' ? prices.readRequests : prices.writeRequests;
  const perHour = access === 'Read' ? prices.readUnitHour : prices.writeUnitHour;
  const capacity = Math.max(1, Math.ceil((peakPerSecond * 100) / prices.utilizationPercent));
  return {
    capacity,
    onDemand: ((units / seconds) * 3600 * HOURS_PER_MONTH * perMillion) / 1e6,
    provisioned: capacity * perHour * HOURS_PER_MONTH,
  };
}

/**
 * @param {{charged: number, seconds: number, access: 'Search' | 'Write'}} usage of a vector index, in bytes
 * @param {typeof DEFAULT_PRICES} prices
 */
export const vectorCost = ({ charged, seconds, access }, prices) =>
  (charged / 2 ** 30 / seconds) *
  3600 *
  HOURS_PER_MONTH *
  (access === 'Search' ? prices.gigabyteSearched : prices.gigabyteIndexed);

/** @param {number} bytes @param {typeof DEFAULT_PRICES} prices */
export const storageCost = (bytes, prices) => (bytes / 2 ** 30) * prices.gigabyteMonth;
