//! `holdfast hash-password` and `hash-key`. A password is read without echo, and never printed.

use std::io::{BufRead as _, IsTerminal as _};

use anyhow::bail;
use aws_lc_rs::digest::{SHA256, digest};
use holdfast_api::auth::password;
use rustix::termios::{LocalModes, OptionalActions, tcgetattr, tcsetattr};

use crate::cli::UsageError;
use crate::exit::Exit;

const PASSWORD_CHARS_MIN: usize = password::PASSWORD_CHARS_MIN;

/// Reads a password and prints its hash.
pub fn hash_password() -> anyhow::Result<Exit> {
    println!("{}", check_and_hash(&read_password("Password: ")?)?);
    Ok(Exit::Success)
}

/// Hashes a new password. Fails if the password is too short.
pub fn check_and_hash(password: &str) -> anyhow::Result<String> {
    if password.chars().count() < PASSWORD_CHARS_MIN {
        bail!(UsageError(format!("a password must have at least {PASSWORD_CHARS_MIN} characters")));
    }
    hash(password)
}

/// A password's hash in the form that the configuration uses: Argon2id as a PHC string.
pub fn hash(password: &str) -> anyhow::Result<String> {
    password::hash(password).map_err(|error| anyhow::anyhow!("cannot hash the password: {error}"))
}

/// A new API key and its hash.
pub fn new_key() -> anyhow::Result<(String, String)> {
    let key = format!("hk_{}", random_hex()?);
    let hash = hex::encode(digest(&SHA256, key.as_bytes()));
    Ok((key, hash))
}

/// Returns 256 random bits in hexadecimal.
pub(super) fn random_hex() -> anyhow::Result<String> {
    let mut random = [0; 32];
    aws_lc_rs::rand::fill(&mut random)
        .map_err(|_| anyhow::anyhow!("the system's random number generator is unavailable"))?;
    Ok(hex::encode(random))
}

/// Generates an API key, and prints it with its hash.
pub fn print_new_key() -> anyhow::Result<Exit> {
    let (key, hash) = new_key()?;
    eprintln!("API key (shown only once; give it to the client program):");
    println!("{key}");
    eprintln!("Hash for the contact center configuration:");
    println!("{hash}");
    Ok(Exit::Success)
}

/// Reads a line from standard input. On a terminal, prints `prompt` and does not echo the input.
pub fn read_password(prompt: &str) -> anyhow::Result<String> {
    let input = std::io::stdin();
    let before = if input.is_terminal() { Some(tcgetattr(&input)?) } else { None };
    if let Some(before) = &before {
        eprint!("{prompt}");
        let mut silent = before.clone();
        silent.local_modes.remove(LocalModes::ECHO);
        tcsetattr(&input, OptionalActions::Flush, &silent)?;
    }
    let mut line = String::new();
    let read = input.lock().read_line(&mut line);
    if let Some(before) = &before {
        eprintln!();
        tcsetattr(&input, OptionalActions::Flush, before)?;
    }
    read?;
    Ok(line.trim_end_matches(['\r', '\n']).to_owned())
}
