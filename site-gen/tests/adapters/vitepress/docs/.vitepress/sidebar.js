export const travel = [
  { text: 'Travel', base: '/travel/', items: [{ text: 'Routes', link: 'routes' }, { text: 'Prices', link: 'fares' }] },
];
