//! The settings and front matter keys of MkDocs, Material and Zensical that are accounted for. Any other key is reported.

use crate::adapters::shared::audit::Keys;

pub(super) const SETTINGS: Keys = Keys {
    mapped: "INHERIT site_name site_url site_description repo_url edit_uri edit_uri_template copyright nav docs_dir
        exclude_docs draft_docs use_directory_urls extra_css extra_javascript hooks
        theme.{language,logo,favicon,custom_dir,icon.logo,palette.primary,palette.accent,navigation_depth,collapse_navigation}
        theme.features.navigation.{tabs,expand,sections,indexes}
        theme.features.content.{tabs.link,action.edit}
        extra.{social,version.provider=mike,version.default,analytics.provider}
        markdown_extensions.{abbr,admonition,attr_list,def_list,footnotes,md_in_html,meta,mdx_math,mdx_include}
        markdown_extensions.{toc.separator,toc.slugify,codehilite.linenums,markdown_include,callouts,github-callouts}
        markdown_extensions.markdown.extensions.{abbr,admonition,attr_list,def_list,footnotes,md_in_html,meta,toc}
        markdown_extensions.pymdownx.{arithmatex,blocks,caret,details,emoji,inlinehilite,keys,mark,tabbed,tasklist,tilde}
        markdown_extensions.pymdownx.{critic.mode=accept,critic.mode=reject,highlight.linenums}
        markdown_extensions.pymdownx.snippets.{base_path,auto_append}
        markdown_extensions.pymdownx.superfences.custom_fences.name={mermaid,math}
        markdown_extensions.zensical.extensions.macros
        plugins.{blog.blog_dir,blog.draft,blog.draft_if_future_date,blog.post_dir,blog.post_url_format}
        plugins.{encryptcontent,exclude,exclude-search,exclude-unused-files,git-revision-date,git-revision-date-localized}
        plugins.{group,literate-nav,markdownextradata,meta,meta-manager,mike,mkdocs-jupyter,mkdocstrings,mknotebooks}
        plugins.{offline,redirects,section-index,include-markdown.start,include-markdown.end,include-markdown.heading_offset}
        plugins.i18n.{default_language,docs_structure,build_only_locale,fallback_to_default=true}
        plugins.i18n.languages.{locale,default,build,name,nav_translations}
        plugins.macros.{include_dir,render_by_default,j2_block_start_string,j2_block_end_string}
        plugins.macros.{j2_comment_start_string,j2_comment_end_string,j2_variable_start_string,j2_variable_end_string}",
    inert: "site_author site_dir repo_name remote_branch remote_name dev_addr strict validation watch not_in_nav
        theme.{name,variant,static_templates,include_search_page,search_index_only,highlightjs,hljs_languages}
        theme.{icon.repo,icon.edit,icon.view,palette.media,palette.toggle,palette.scheme,font=false,direction=ltr}
        theme.features.navigation.{footer,instant,path,prune,top,tracking} theme.features.{search,toc.follow}
        theme.features.{header.autohide,announce.dismiss,content.code.copy,content.tooltips}
        extra.{generator,version.alias,analytics.property}
        markdown_extensions.{extra,fenced_code,tables,sane_lists,smarty,mdx_truly_sane_lists}
        markdown_extensions.markdown.extensions.{codehilite,extra,fenced_code,tables,sane_lists,smarty}
        markdown_extensions.toc.{permalink,permalink_title,anchorlink,title} markdown_extensions.codehilite.{guess_lang,css_class}
        markdown_extensions.pymdownx.{betterem,escapeall,extra,saneheaders,striphtml}
        markdown_extensions.pymdownx.highlight.{anchor_linenums,line_spans,line_anchors,linenums_style,guess_lang}
        markdown_extensions.pymdownx.highlight.{pygments_lang_class,use_pygments,css_class,auto_title=false}
        markdown_extensions.pymdownx.snippets.{check_paths,dedent_subsections,encoding,restrict_base_path}
        markdown_extensions.pymdownx.superfences.{preserve_tabs,custom_fences.class,custom_fences.format}
        markdown_extensions.pymdownx.magiclink.{hide_protocol=false,repo_url_shorthand=false}
        plugins.{autorefs,info,minify,optimize,search,social,typeset}
        plugins.include-markdown.{comments,dedent,encoding,preserve_includer_indent,rewrite_relative_urls,trailing_newlines}
        plugins.i18n.{reconfigure_material,reconfigure_search} plugins.macros.{verbose,on_error_fail,on_undefined}",
};

pub(super) const FRONT_MATTER: Keys = Keys {
    mapped: "hero features cards
        template date categories password level use_secret render_macros ignore_macros",
    inert: "hide.{feedback,tags} comments=false",
};
