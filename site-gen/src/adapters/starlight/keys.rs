//! The settings and front matter keys of Astro and Starlight that are accounted for. Any other key is reported.

use crate::adapters::shared::audit::Keys;

/// `starlight` holds the options of that integration.
pub(super) const SETTINGS: Keys = Keys {
    mapped: "site base srcDir publicDir redirects build.format
        markdown.{remarkPlugins.remarkMath,rehypePlugins.rehypeKatex,rehypePlugins.rehypeMathjax}
        starlight.{title,description?,favicon,social,customCss,head,lastUpdated,sidebar,locales,defaultLocale,plugins}
        starlight.logo.{src,light,dark,alt,replacesTitle=false}
        starlight.{editLink.baseUrl?,expressiveCode.defaultProps.showLineNumbers}",
    inert: "root outDir cacheDir output adapter trailingSlash compressHTML scopedStyleStrategy security vite server devToolbar
        prefetch image env experimental legacy build.{assets,inlineStylesheets,concurrency}
        markdown.{shikiConfig,syntaxHighlight,gfm=true,smartypants=true}
        integrations.{sitemap,mdx,react,preact,vue,svelte,solid,tailwind,mermaid}
        starlight.{prerender,titleDelimiter,disable404Route,credits,pagination=true,pagefind=true,pagefind.ranking}
        starlight.{markdown.headingLinks=true,markdown.processedDirs,tableOfContents=true}
        starlight.expressiveCode.{themes,shiki,styleOverrides,useStarlightDarkModeSwitch,useStarlightUiThemeColors}",
};

pub(super) const FRONT_MATTER: Keys = Keys {
    mapped: "template hero features cards editUrl pagefind tableOfContents=false sidebar.{label,order,hidden,badge}",
    inert: "",
};
