//! The settings of mdBook that are accounted for. Any other key is reported.

use crate::adapters::shared::audit::Keys;

pub(super) const SETTINGS: Keys = Keys {
    mapped: "{title,description,src,language} book.{title,description,src,language} macros
        build.use-default-preprocessors preprocessor
        output.{katex,katex-html}
        output.html.{additional-css,additional-js,git-repository-url,edit-url-template,input-404,site-url,redirect}
        output.html.{mathjax-support,theme,fold,print,code.hidelines,search.chapter}",
    inert: "{author,authors} book.{author,authors,multilingual,text-direction=ltr} rust
        build.{build-dir,create-missing,extra-watch-dirs} output.{linkcheck,linkcheck2,markdown}
        output.html.{git-repository-icon,hash-files,copy-fonts,sidebar-header-nav,no-section-label=true}
        output.html.{smart-punctuation,curly-quotes,definition-lists,admonitions}=true
        output.html.{playground,playpen}.{copyable,copy-js,line-numbers,editable=false,runnable=false}
        output.html.search.{enable=true,limit-results,teaser-word-count,use-boolean-and,expand,heading-split-level}
        output.html.search.{boost-title,boost-hierarchy,boost-paragraph,copy-js}",
};

/// mdBook has no front matter, so only the keys of `site-gen` apply.
pub(super) const FRONT_MATTER: Keys = Keys { mapped: "hero features cards", inert: "" };
