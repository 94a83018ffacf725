export default {
  title: 'Ferry',
  baseUrl: '/ferry/',
  i18n: { defaultLocale: 'en', locales: ['en', 'de'] },
  plugins: [['client-redirects', { redirects: [{ from: '/docs/old', to: '/docs/fares' }] }]],
};
