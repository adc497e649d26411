//! Reads little-endian numbers and byte strings. Each method returns `None` at the end of the input.

pub struct Cursor<'a>(pub &'a [u8]);

impl<'a> Cursor<'a> {
    pub fn take(&mut self, length: usize) -> Option<&'a [u8]> {
        self.0.split_off(..length)
    }

    pub fn u16(&mut self) -> Option<u16> {
        Some(u16::from_le_bytes(self.take(2)?.try_into().ok()?))
    }

    pub fn u32(&mut self) -> Option<u32> {
        Some(u32::from_le_bytes(self.take(4)?.try_into().ok()?))
    }

    /// Reads a length-prefixed byte string.
    pub fn counted(&mut self) -> Option<&'a [u8]> {
        let length = self.u32()?;
        self.take(length.try_into().ok()?)
    }

    /// Reads a length-prefixed byte string that is padded to a multiple of four.
    pub fn padded(&mut self) -> Option<&'a [u8]> {
        let bytes = self.counted()?;
        self.take(bytes.len().next_multiple_of(4) - bytes.len())?;
        Some(bytes)
    }
}
