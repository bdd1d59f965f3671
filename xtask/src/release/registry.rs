//! Joins the images of all architectures under one tag and pushes them with skopeo, which needs no daemon.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Context as _;
use holdfast_testkit::step;
use serde_json::{Value, json};

use super::{OutputDir, read, write};
use crate::k8s::image::archive::sha256_hex;
use crate::k8s::image::elf::Architecture;

const INDEX_TYPE: &str = "application/vnd.oci.image.index.v1+json";
const REF_NAME_ANNOTATION: &str = "org.opencontainers.image.ref.name";
const MULTI_ARCH_NAME: &str = "all";

/// A directory in the OCI image layout that holds the multi-architecture image.
pub struct OciLayout(PathBuf);

impl OciLayout {
    /// Converts each architecture's image into `directory`, and adds the index over them.
    pub fn assemble(output: &OutputDir, directory: &Path, annotations: &Value) -> anyhow::Result<Self> {
        let layout = Self(directory.to_owned());
        for architecture in Architecture::ALL {
            let source = format!("docker-archive:{}", output.image(architecture).display());
            let mut convert = Command::new("skopeo");
            convert.args(["copy", "--quiet", &source, &layout.reference(architecture.name())]);
            step::run(&format!("convert the {} image", architecture.name()), &mut convert)?;
        }
        let file = directory.join("index.json");
        let index = index(&serde_json::from_str(&read(&file)?)?, annotations)?.to_string();
        let digest = sha256_hex(index.as_bytes());
        write(&directory.join("blobs/sha256").join(&digest), &index)?;
        let descriptor = json!({
            "mediaType": INDEX_TYPE,
            "digest": format!("sha256:{digest}"),
            "size": index.len(),
            "annotations": {REF_NAME_ANNOTATION: MULTI_ARCH_NAME},
        });
        write(&file, json!({"schemaVersion": 2, "manifests": [descriptor]}).to_string())?;
        Ok(layout)
    }

    /// Pushes the index and its images as `image`, a repository with a tag.
    pub fn push(&self, image: &str) -> anyhow::Result<()> {
        let mut push = Command::new("skopeo");
        push.args(["copy", "--all", "--preserve-digests", "--retry-times", "3"]);
        push.args([self.reference(MULTI_ARCH_NAME), format!("docker://{image}")]);
        step::run(&format!("push {image}"), &mut push).map(drop)
    }

    fn reference(&self, name: &str) -> String {
        format!("oci:{}:{name}", self.0.display())
    }
}

/// The image index over a layout's images, each of which is named after its architecture.
fn index(layout: &Value, annotations: &Value) -> anyhow::Result<Value> {
    let descriptor = |architecture: Architecture| {
        let mut images = layout["manifests"].as_array().into_iter().flatten();
        let image = images.find(|image| image["annotations"][REF_NAME_ANNOTATION] == architecture.name());
        let image = image.with_context(|| format!("the layout has no {} image", architecture.name()))?;
        Ok(json!({
            "mediaType": image["mediaType"],
            "digest": image["digest"],
            "size": image["size"],
            "platform": {"os": "linux", "architecture": architecture.name()},
        }))
    };
    let manifests = Architecture::ALL.into_iter().map(descriptor).collect::<anyhow::Result<Vec<_>>>()?;
    Ok(
        json!({"schemaVersion": 2, "mediaType": INDEX_TYPE, "manifests": manifests, "annotations": annotations}),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_index_requires_and_labels_every_architecture() {
        let image = |name: &str| json!({"digest": format!("sha256:{name}"), "annotations": {REF_NAME_ANNOTATION: name}});
        let both = index(&json!({"manifests": [image("arm64"), image("amd64")]}), &json!({})).unwrap();
        for (position, name) in ["amd64", "arm64"].into_iter().enumerate() {
            assert_eq!(both["manifests"][position]["digest"], format!("sha256:{name}"));
            assert_eq!(both["manifests"][position]["platform"], json!({"os": "linux", "architecture": name}));
        }
        let error = index(&json!({"manifests": [image("amd64")]}), &json!({})).unwrap_err();
        assert_eq!(error.to_string(), "the layout has no arm64 image");
    }
}
