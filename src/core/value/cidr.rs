//! Blocks of IP addresses in CIDR notation.

use std::net::IpAddr;

/// A CIDR block: the address as written, and the prefix length.
#[derive(Clone, Copy)]
pub(crate) struct CidrBlock {
    pub address: IpAddr,
    pub bits: u32,
}

impl CidrBlock {
    /// Parses a block as Go does, such as `10.1.0.0/24`.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let (address, bits) = text.split_once('/')?;
        let address: IpAddr = address.parse().ok()?;
        let leading_zero = bits.len() > 1 && bits.starts_with('0');
        if leading_zero || !bits.bytes().all(|it| it.is_ascii_digit()) {
            return None;
        }
        let bits = bits.parse().ok().filter(|&it| it <= width(address))?;
        Some(Self { address, bits })
    }

    /// The block's first address.
    pub(crate) fn start(self) -> IpAddr {
        match self.address {
            IpAddr::V4(address) => {
                let mask = u32::MAX.checked_shl(32 - self.bits).unwrap_or(0);
                IpAddr::V4((u32::from(address) & mask).into())
            }
            IpAddr::V6(address) => {
                let mask = u128::MAX.checked_shl(128 - self.bits).unwrap_or(0);
                IpAddr::V6((u128::from(address) & mask).into())
            }
        }
    }

    /// The first and the last address, as numbers.
    pub(crate) fn bounds(self) -> (u128, u128) {
        let free = width(self.address).saturating_sub(self.bits);
        let host = u128::MAX.checked_shr(128 - free).unwrap_or(0);
        let number = number(self.address);
        (number & !host, number | host)
    }

    /// Whether the block has an address.
    pub(crate) fn contains(self, address: IpAddr) -> bool {
        width(address) == width(self.address)
            && Self { address, bits: self.bits }.start() == self.start()
    }
}

fn width(address: IpAddr) -> u32 {
    if address.is_ipv4() { 32 } else { 128 }
}

/// Returns an address as a number.
pub(crate) fn number(address: IpAddr) -> u128 {
    match address {
        IpAddr::V4(it) => it.to_bits().into(),
        IpAddr::V6(it) => it.to_bits(),
    }
}
