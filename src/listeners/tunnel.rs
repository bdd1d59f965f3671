//! Both ends of a tunnel. A tunnel carries one HTTP request from an edge to a node.

use std::sync::Arc;

use axum::Router;
use axum::body::Body;
use axum::extract::Request;
use axum::response::Response;
use holdfast_base::limits;
use holdfast_runtime::Runtime;
use hyper::body::Incoming;
use hyper_util::rt::{TokioIo, TokioTimer};
use tokio::io::{AsyncRead, AsyncWrite};
use tower::ServiceExt as _;

use super::body;

/// The node's end of a tunnel: serves the request.
pub async fn serve(tunnel: impl AsyncRead + AsyncWrite + Unpin, router: Router, runtime: Arc<dyn Runtime>) {
    let service = hyper::service::service_fn(move |request: Request<Incoming>| {
        router.clone().oneshot(body::with_body_timeouts(request, &runtime))
    });
    let served = hyper::server::conn::http1::Builder::new()
        .timer(TokioTimer::new())
        .keep_alive(false)
        .max_buf_size(limits::REQUEST_HEAD_BYTES)
        .serve_connection(TokioIo::new(tunnel), service);
    if let Err(error) = served.await {
        tracing::debug!(%error, "tunnel failed");
    }
}

/// The edge's end of a tunnel: sends the request. Returns `None` if no response arrived. The node may still
/// have processed the request. The request and response bodies are streamed, and both are aborted when the
/// future `aborted` completes.
pub async fn send(
    tunnel: impl AsyncRead + AsyncWrite + Unpin + Send + 'static,
    request: Request,
    runtime: &dyn Runtime,
    aborted: impl Future<Output = ()> + Send + 'static,
) -> Option<Response> {
    let (mut sender, connection) = hyper::client::conn::http1::handshake(TokioIo::new(tunnel)).await.ok()?;
    runtime.spawn(Box::pin(async move {
        tokio::select! {
            _ = connection => {}
            () = aborted => {}
        }
    }));
    Some(sender.send_request(request).await.ok()?.map(Body::new))
}
