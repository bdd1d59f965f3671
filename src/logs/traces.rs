//! Exports spans to an OTLP collector, if an endpoint is set. The exporter has its own thread and a blocking
//! client, so exporting never delays the async runtime or a request.

use opentelemetry::trace::TracerProvider as _;
use opentelemetry_otlp::{WithExportConfig as _, WithHttpConfig as _};
use opentelemetry_sdk::Resource;
use opentelemetry_sdk::trace::{Sampler, SdkTracerProvider};
use tracing::Subscriber;
use tracing_subscriber::Layer;
use tracing_subscriber::filter::LevelFilter;
use tracing_subscriber::registry::LookupSpan;

use crate::settings::Settings;

/// Why traces cannot be sent.
#[derive(Debug, thiserror::Error)]
#[error("traces.endpoint: {0}")]
pub struct TraceError(String);

/// The tracing layer that feeds the exporter; `None` if no endpoint is set.
type ExportLayer<S> = Option<Box<dyn Layer<S> + Send + Sync>>;

/// This process's trace exporter, if an endpoint is set.
#[derive(Debug)]
pub struct Traces(Option<SdkTracerProvider>);

impl Traces {
    /// Creates the exporter and its tracing layer. Both hold `None` if no endpoint is set.
    #[expect(
        clippy::disallowed_methods,
        reason = "the blocking client must not be built on a runtime's thread"
    )]
    pub(super) fn start<S>(settings: &Settings) -> Result<(Self, ExportLayer<S>), TraceError>
    where
        S: Subscriber + for<'a> LookupSpan<'a> + Send + Sync,
    {
        let Some(endpoint) = settings.traces.endpoint.clone() else { return Ok((Self(None), None)) };
        let made = std::thread::spawn(move || exporter(&endpoint)).join();
        let exporter = made.map_err(|_| TraceError("the exporter could not be made".into()))??;
        let resource = Resource::builder()
            .with_service_name("holdfast")
            .with_attribute(opentelemetry::KeyValue::new("service.instance.id", settings.node.name.clone()))
            .build();
        let sampler = Sampler::ParentBased(Box::new(Sampler::TraceIdRatioBased(settings.traces.ratio)));
        let provider = SdkTracerProvider::builder()
            .with_batch_exporter(exporter)
            .with_sampler(sampler)
            .with_resource(resource)
            .build();
        let layer = tracing_opentelemetry::layer()
            .with_tracer(provider.tracer("holdfast"))
            .with_filter(LevelFilter::INFO)
            .boxed();
        Ok((Self(Some(provider)), Some(layer)))
    }

    /// Flushes the remaining spans. Call this method outside the async runtime.
    pub fn finish(self) {
        if let Some(Err(error)) = self.0.map(|provider| provider.shutdown()) {
            tracing::warn!(%error, "the last traces could not be sent");
        }
    }
}

fn exporter(endpoint: &str) -> Result<opentelemetry_otlp::SpanExporter, TraceError> {
    // An http:// collector needs no root certificates, so fall back to an empty trust store on a system that
    // has no certificates.
    let builder = reqwest::blocking::Client::builder;
    let client = builder().build().or_else(|_| builder().tls_certs_only([]).build());
    let client = client.map_err(|error| TraceError(error.to_string()))?;
    opentelemetry_otlp::SpanExporter::builder()
        .with_http()
        .with_http_client(client)
        .with_endpoint(format!("{}/v1/traces", endpoint.trim_end_matches('/')))
        .build()
        .map_err(|error| TraceError(error.to_string()))
}
