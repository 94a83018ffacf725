import starlight from '@astrojs/starlight';

export default {
  redirects: { '/old': '/fares' },
  integrations: [
    starlight({
      title: 'Ferry',
      sidebar: [{ label: 'Prices', slug: 'fares' }, { label: 'Routes', autogenerate: { directory: 'routes' } }],
    }),
  ],
};
