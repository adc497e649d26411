//! The reading of mails and of their HTML.

mod html;
