/** Groups the digits before the point: "1240.25" is "1,240.25". */
export const grouped = (digits: string): string => digits.replace(/\B(?<!\.\d*)(?=(\d{3})+(?!\d))/g, ',');
