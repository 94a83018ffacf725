//! A demo in a web page, independent of the mechanism that accesses the page.
//!
//! [`LiveDemo`] turns input and animation frames into calls on a [`Host`]. The built-in demos implement the host with
//! `wasm-bindgen`; a [pack](crate::pack) records the calls for a script. Authors of demos don't need this module.

mod facts;
mod live;

pub use facts::FigureFacts;
pub use live::LiveDemo;

/// The services that a [`LiveDemo`] needs from the page that contains its figure.
pub trait Host {
    /// Replaces the content of a region with this HTML.
    fn show(&mut self, region: &str, html: &str);
    /// Sets an attribute of the `figure` element.
    fn set_figure_attribute(&mut self, name: &str, value: &str);
    /// Sets an attribute of the element that contains the regions.
    fn set_shell_attribute(&mut self, name: &str, value: &str);
    /// Reports the IDs of the completed missions, separated by spaces.
    fn set_solved(&mut self, missions: &str);
    /// Replaces the fragment of the page's URL, without adding a history entry.
    fn set_fragment(&mut self, fragment: &str);
    /// Schedules one call of [`LiveDemo::frame`].
    fn request_frame(&mut self);
    /// Copies the page's URL with this fragment, and later calls [`LiveDemo::link_copied`] or [`LiveDemo::copy_blocked`].
    fn copy_link(&mut self, fragment: &str);
    /// Offers a text file for download.
    fn download(&mut self, name: &str, text: &str);
    /// Opens the collapsed sections around the figure and scrolls to it.
    fn reveal_figure(&mut self);
    /// Scrolls the scene into the viewport.
    fn scroll_to_scene(&mut self);
    /// Whether any part of the demo is in the viewport.
    fn is_visible(&self) -> bool;
    /// Whether the reader has turned animations off.
    fn prefers_reduced_motion(&self) -> bool;
}
