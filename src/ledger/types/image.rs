//! Reads the format and the size of a logo from the structure of its file. The pixels are never decoded.

use serde::{Deserialize, Serialize};

/// The largest file of a logo, in bytes. In base64 and with a signature, it fits into the body of any request.
pub const LOGO_BYTES_MAX: usize = 32_000;
/// The largest width and height of a logo, in pixels.
pub const LOGO_PIXELS_MAX: u32 = 512;

/// New variants are appended, since the ledger stores them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ImageFormat {
    Png,
    Jpeg,
    Webp,
}

impl ImageFormat {
    pub const fn media_type(self) -> &'static str {
        match self {
            Self::Png => "image/png",
            Self::Jpeg => "image/jpeg",
            Self::Webp => "image/webp",
        }
    }
}

/// The format of an image, and its size in pixels.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Image {
    pub format: ImageFormat,
    pub width: u32,
    pub height: u32,
}

/// Why a file cannot be a logo. New variants are appended, since refusals contain them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum LogoError {
    #[error("it is not a complete PNG, JPEG or WebP image; save it as PNG")]
    Format,
    #[error("it is animated; use a still image")]
    Animated,
    #[error(
        "it has more than {LOGO_BYTES_MAX} bytes; scale it down, or choose it in the browser, which does that for you"
    )]
    Bytes,
    #[error("it has {width} × {height} pixels; scale it down to at most {LOGO_PIXELS_MAX} × {LOGO_PIXELS_MAX}")]
    Pixels { width: u32, height: u32 },
}

impl Image {
    /// Reads the image in the file of a logo.
    /// Fails if the file cannot be a logo.
    pub fn of_logo(file: &[u8]) -> Result<Self, LogoError> {
        if file.len() > LOGO_BYTES_MAX {
            return Err(LogoError::Bytes);
        }
        let (format, header) = match file {
            [0x89, b'P', b'N', b'G', b'\r', b'\n', 0x1a, b'\n', rest @ ..] => (ImageFormat::Png, png(rest)),
            [0xff, 0xd8, rest @ ..] => (ImageFormat::Jpeg, jpeg(rest)),
            [b'R', b'I', b'F', b'F', rest @ ..] => (ImageFormat::Webp, webp(rest)),
            _ => return Err(LogoError::Format),
        };
        match header.ok_or(LogoError::Format)? {
            Header::Animated => Err(LogoError::Animated),
            Header::Still(0, _) | Header::Still(_, 0) => Err(LogoError::Format),
            Header::Still(width, height) if width.max(height) > LOGO_PIXELS_MAX => {
                Err(LogoError::Pixels { width, height })
            }
            Header::Still(width, height) => Ok(Self { format, width, height }),
        }
    }
}

enum Header {
    /// The width and the height.
    Still(u32, u32),
    Animated,
}

/// Takes bytes from the beginning of a slice.
fn take<const N: usize>(bytes: &mut &[u8]) -> Option<[u8; N]> {
    bytes.split_off(..N)?.try_into().ok()
}

/// Reads the chunks of a PNG file: each has a length, a type, data and a checksum.
fn png(mut chunks: &[u8]) -> Option<Header> {
    let (mut header, mut has_pixels) = (None, false);
    loop {
        let len = usize::try_from(u32::from_be_bytes(take(&mut chunks)?)).ok()?;
        let kind: [u8; 4] = take(&mut chunks)?;
        let mut data = chunks.split_off(..len)?;
        take::<4>(&mut chunks)?;
        match (&kind, &header) {
            (b"IHDR", None) => {
                let [width, height] = [take(&mut data)?, take(&mut data)?].map(u32::from_be_bytes);
                header = Some(Header::Still(width, height));
            }
            (b"IHDR", _) | (_, None) => return None,
            (b"acTL", _) => return Some(Header::Animated),
            (b"IDAT", _) => has_pixels = true,
            (b"IEND", _) => return header.filter(|_| has_pixels),
            _ => {}
        }
    }
}

/// Reads the segments of a JPEG file up to the frame's header: each has a marker and a length that includes itself.
fn jpeg(mut segments: &[u8]) -> Option<Header> {
    const END_OF_IMAGE: [u8; 2] = [0xff, 0xd9];
    loop {
        let marker = take(&mut segments)?;
        let len = u16::from_be_bytes(take(&mut segments)?).checked_sub(2)?;
        let mut data = segments.split_off(..usize::from(len))?;
        match marker {
            // Browsers show baseline, extended and progressive frames.
            [0xff, 0xc0..=0xc2] => {
                let [_precision] = take(&mut data)?;
                let [height, width] = [take(&mut data)?, take(&mut data)?].map(u16::from_be_bytes);
                let is_complete = segments.windows(2).any(|pair| pair == END_OF_IMAGE);
                return is_complete.then(|| Header::Still(width.into(), height.into()));
            }
            // Tables, the restart interval, data of applications, and comments.
            [0xff, 0xc4 | 0xdb | 0xdd | 0xe0..=0xef | 0xfe] => {}
            _ => return None,
        }
    }
}

/// Reads the first chunk of a WebP file, which is lossy, lossless, or the header of the extended format.
fn webp(mut riff: &[u8]) -> Option<Header> {
    const FOURTEEN_BITS: u32 = 0x3fff;
    const ANIMATION: u8 = 0b10;
    let len = usize::try_from(u32::from_le_bytes(take(&mut riff)?)).ok()?;
    let mut chunks = riff.get(..len)?.strip_prefix(b"WEBP")?;
    let (kind, _len) = (take::<4>(&mut chunks)?, take::<4>(&mut chunks)?);
    // Two of the formats store the width and the height minus one.
    let from_one = |[width, height]: [u32; 2]| Header::Still(width.saturating_add(1), height.saturating_add(1));
    match (&kind, chunks) {
        (b"VP8 ", &[_, _, _, 0x9d, 0x01, 0x2a, w0, w1, h0, h1, ..]) => {
            let size = [[w0, w1, 0, 0], [h0, h1, 0, 0]].map(u32::from_le_bytes);
            let [width, height] = size.map(|bits| bits & FOURTEEN_BITS);
            Some(Header::Still(width, height))
        }
        (b"VP8L", &[0x2f, b0, b1, b2, b3, ..]) => {
            let bits = u32::from_le_bytes([b0, b1, b2, b3]);
            Some(from_one([bits, bits >> 14].map(|bits| bits & FOURTEEN_BITS)))
        }
        (b"VP8X", &[flags, ..]) if flags & ANIMATION != 0 => Some(Header::Animated),
        (b"VP8X", &[_, _, _, _, w0, w1, w2, h0, h1, h2, ..]) => {
            Some(from_one([[w0, w1, w2, 0], [h0, h1, h2, 0]].map(u32::from_le_bytes)))
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn png_file(width: u32, height: u32, more: &[u8; 4]) -> Vec<u8> {
        let header = [&width.to_be_bytes()[..], &height.to_be_bytes(), &[8, 2, 0, 0, 0]].concat();
        let mut file = b"\x89PNG\r\n\x1a\n".to_vec();
        for (kind, data) in [(b"IHDR", &header[..]), (more, &[]), (b"IDAT", &[0]), (b"IEND", &[])] {
            let len = u32::try_from(data.len()).unwrap().to_be_bytes();
            file.extend([&len[..], kind, data, &[0; 4]].concat());
        }
        file
    }

    fn webp_file(kind: &[u8; 4], data: &[u8]) -> Vec<u8> {
        let len = |more: usize| u32::try_from(data.len() + more).unwrap().to_le_bytes();
        [b"RIFF", &len(12)[..], b"WEBP", kind, &len(0), data].concat()
    }

    /// Files of 300 × 100 pixels.
    fn files() -> [(ImageFormat, Vec<u8>); 5] {
        let jpeg = b"\xff\xd8\xff\xe0\x00\x04ab\xff\xc2\x00\x08\x08\x00\x64\x01\x2c\x00\xff\xd9";
        let lossless = [&[0x2f][..], &(299_u32 | (99 << 14)).to_le_bytes()].concat();
        [
            (ImageFormat::Png, png_file(300, 100, b"tEXt")),
            (ImageFormat::Jpeg, jpeg.to_vec()),
            (ImageFormat::Webp, webp_file(b"VP8 ", &[0, 0, 0, 0x9d, 1, 0x2a, 44, 1, 100, 0])),
            (ImageFormat::Webp, webp_file(b"VP8L", &lossless)),
            (ImageFormat::Webp, webp_file(b"VP8X", &[0x10, 0, 0, 0, 43, 1, 0, 99, 0, 0])),
        ]
    }

    #[test]
    fn each_format_has_its_size_unless_the_file_is_cut_off() {
        for (format, file) in files() {
            let (width, height) = (300, 100);
            assert_eq!(Image::of_logo(&file), Ok(Image { format, width, height }));
            for len in 0..file.len() {
                assert_eq!(Image::of_logo(&file[..len]), Err(LogoError::Format));
            }
        }
    }

    #[test]
    fn other_files_are_refused() {
        let (width, height) = (513, 1);
        for (file, expected) in [
            (b"<svg xmlns='http://www.w3.org/2000/svg'/>".to_vec(), LogoError::Format),
            (b"GIF89a\x01\x00\x01\x00".to_vec(), LogoError::Format),
            (png_file(0, 1, b"tEXt"), LogoError::Format),
            (png_file(1, 1, b"IHDR"), LogoError::Format),
            (png_file(1, 1, b"acTL"), LogoError::Animated),
            (webp_file(b"VP8X", &[2; 10]), LogoError::Animated),
            (png_file(width, height, b"tEXt"), LogoError::Pixels { width, height }),
            (webp_file(b"VP8X", &[0; LOGO_BYTES_MAX]), LogoError::Bytes),
        ] {
            assert_eq!(Image::of_logo(&file), Err(expected));
        }
    }

    proptest::proptest! {
        #[test]
        fn a_damaged_file_is_refused_or_within_the_limits(sample in 0..5_usize, at: usize, byte: u8) {
            let (_, mut file) = files()[sample].clone();
            let at = at % file.len();
            file[at] = byte;
            if let Ok(Image { width, height, .. }) = Image::of_logo(&file) {
                proptest::prop_assert!([width, height].iter().all(|it| (1..=LOGO_PIXELS_MAX).contains(it)));
            }
        }
    }
}
