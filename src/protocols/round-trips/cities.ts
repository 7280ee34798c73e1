/** Cities on the way from London to Sydney and beyond, with their great-circle distances from London. */

export const cities = [
  { name: 'London', km: 0, latitude: 51.51, longitude: -0.13 },
  { name: 'Paris', km: 344, latitude: 48.86, longitude: 2.35 },
  { name: 'Cairo', km: 3512, latitude: 30.04, longitude: 31.24 },
  { name: 'Mumbai', km: 7190, latitude: 19.08, longitude: 72.88 },
  { name: 'Singapore', km: 10850, latitude: 1.35, longitude: 103.82 },
  { name: 'Sydney', km: 16994, latitude: -33.87, longitude: 151.21 },
  { name: 'Auckland', km: 18340, latitude: -36.85, longitude: 174.76 },
];
