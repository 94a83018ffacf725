//! `site-gen template`: lists the built-in templates, or copies one into the site.

use site_gen::internal::{copy_template, displayed, template_names};
use site_gen::{BuildOptions, Error};

const PURPOSES: [(&str, &str); 14] = [
    ("404.html", "The \"not found\" page"),
    ("base.html", "The shared layout, including the header, navigation and footer"),
    ("brand-components.html", "The logo, favicon and links from site.toml"),
    ("demo.html", "The standalone page of an embedded demo"),
    ("frame-components.html", "The tabs, the announcement and the version switcher"),
    ("head.html", "Extra elements for <head>; empty by default"),
    ("index.html", "The index page of a track or folder"),
    ("mark.html", "An inline logo before the site's name; empty by default"),
    ("page.html", "An ordinary page or module"),
    ("playground-demo.html", "The playground's page for one demo"),
    ("playground.html", "The playground's overview"),
    ("search.html", "The search button and dialog"),
    ("sidebar-end.html", "Extra content for the end of the sidebar; empty by default"),
    ("whole.html", "The single-page version of a track"),
];

const SCRIPT_ADVICE: &str =
    "\nThe built-in scripts depend on each other, so copy this one again after each upgrade of site-gen.\n";

/// Copies the named template into the site, or lists the built-in templates if no name is given. Returns the text to
/// print.
pub(crate) fn run(name: Option<&str>, options: &BuildOptions) -> Result<String, Error> {
    if let Some(name) = name {
        let advice = if name.ends_with(".js") { SCRIPT_ADVICE } else { "" };
        return Ok(format!("created  {}\n{advice}", displayed(copy_template(options, name)?)));
    }
    let lines = template_names().into_iter().map(|name| {
        let purpose = PURPOSES.iter().find(|(known, _)| *known == name).map_or("", |(_, purpose)| purpose);
        format!("{name:<23}{purpose}\n")
    });
    Ok(lines.collect::<String>()
        + "\nRun `site-gen template NAME` to copy a template into your site for editing.\n\
           NAME may also be a style sheet or script, such as `style.css`, `frame/reference.css` or `site.js`.\n")
}
