import { travel } from './sidebar.js';

export default {
  title: 'Ferry',
  base: '/ferry/',
  srcExclude: ['internal/**'],
  themeConfig: { sidebar: travel },
};
