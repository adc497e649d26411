//! Unpacks Outlook's `winmail.dat` ([MS-OXTNEF]): a sequence of attributes, some of which hold lists of properties.

mod cursor;
mod properties;

use super::body::Body;
use super::budget::Budget;
use super::content::File;
use super::file_names;
use super::mime::charset;
use cursor::Cursor;
use properties::Property;

const SIGNATURE: u32 = 0x223e_9f78;
const ATTRIBUTES_MAX: usize = 10_000;
const NAME_BYTES_MAX: usize = 1024;

mod attribute {
    pub const CODE_PAGE: u16 = 0x9007;
    pub const TEXT: u16 = 0x800c;
    pub const MAIL_PROPERTIES: u16 = 0x9003;
    pub const FILE_START: u16 = 0x9002;
    pub const FILE_NAME: u16 = 0x8010;
    pub const FILE_BYTES: u16 = 0x800f;
    pub const FILE_PROPERTIES: u16 = 0x9005;
}

mod property {
    pub const TEXT: u16 = 0x1000;
    pub const RICH_TEXT: u16 = 0x1009;
    pub const HTML: u16 = 0x1013;
    pub const FILE_BYTES: u16 = 0x3701;
    pub const LONG_NAME: u16 = 0x3707;
    pub const CONTENT_ID: u16 = 0x3712;
}

#[derive(Default)]
pub struct Opened {
    pub body: Body,
    pub files: Vec<File>,
    /// Whether it has content that could not be extracted.
    pub is_partial: bool,
    /// Whether it has a text as RTF, which is not read.
    pub has_rich_text: bool,
    charset: String,
}

/// The contents of a `winmail.dat`; `None` for other bytes and for a broken one.
pub fn open(bytes: &[u8], budget: &mut Budget) -> Option<Opened> {
    let mut cursor = Cursor(bytes);
    cursor.u32().filter(|signature| *signature == SIGNATURE)?;
    let _key = cursor.u16()?;
    let mut opened = Opened::default();
    for _ in 0..ATTRIBUTES_MAX {
        if cursor.0.trim_ascii_start().is_empty() {
            return Some(opened.finish());
        }
        let _level = cursor.take(1)?;
        let id = cursor.u16()?;
        let _kind = cursor.u16()?;
        let value = cursor.counted()?;
        let _checksum = cursor.u16()?;
        opened.add(id, value, budget)?;
    }
    None
}

impl Opened {
    fn add(&mut self, id: u16, value: &[u8], budget: &mut Budget) -> Option<()> {
        match id {
            attribute::CODE_PAGE => self.charset = format!("windows-{}", Cursor(value).u32()?),
            attribute::TEXT => self.add_mail_property(&Property::narrow(property::TEXT, value), budget)?,
            attribute::FILE_START => self.files.push(budget.parts.take(1).then(File::default)?),
            attribute::FILE_NAME => self.add_file_property(&Property::narrow(property::LONG_NAME, value))?,
            attribute::FILE_BYTES => self.files.last_mut()?.attachment.bytes = value.to_vec(),
            attribute::MAIL_PROPERTIES => {
                properties::parse(value)?.iter().try_for_each(|one| self.add_mail_property(one, budget))?;
            }
            attribute::FILE_PROPERTIES => {
                properties::parse(value)?.iter().try_for_each(|one| self.add_file_property(one))?;
            }
            _ => {}
        }
        Some(())
    }

    fn add_mail_property(&mut self, property: &Property, budget: &mut Budget) -> Option<()> {
        self.has_rich_text |= property.id == property::RICH_TEXT;
        let mut is_allowed = || budget.parts.take(1) && budget.text_bytes.take(property.value.len());
        let body = match property.id {
            property::TEXT | property::HTML if !is_allowed() => return None,
            property::TEXT => Body::of_text(&property.text(&self.charset)),
            property::HTML => Body::of_html(&charset::decode_html(property.value, "")),
            _ => return Some(()),
        };
        self.body.complete(body);
        Some(())
    }

    fn add_file_property(&mut self, property: &Property) -> Option<()> {
        let file = self.files.last_mut()?;
        let line = || property.text(&self.charset).replace(char::is_control, "");
        match property.id {
            property::FILE_BYTES if property.is_object() => self.is_partial = true,
            property::FILE_BYTES => file.attachment.bytes = property.value.to_vec(),
            _ if property.value.len() > NAME_BYTES_MAX => {}
            property::LONG_NAME => file.attachment.name = Some(line()).filter(|name| !name.is_empty()),
            property::CONTENT_ID => file.content_id = line(),
            _ => {}
        }
        Some(())
    }

    fn finish(mut self) -> Self {
        self.files.retain(|file| !file.attachment.bytes.is_empty());
        for File { attachment, .. } in &mut self.files {
            attachment.media_type =
                file_names::media_type(attachment.name.as_deref().unwrap_or_default()).into();
        }
        self
    }
}
