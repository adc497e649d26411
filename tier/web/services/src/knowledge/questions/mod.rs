//! Searches the articles for the questions that customers have asked, to see which ones they answer.

pub mod missing;
pub mod replay;
pub mod sample;
