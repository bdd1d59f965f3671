// src/admin/parts/saveFile.ts
function e(e, t) {
	let n = URL.createObjectURL(new Blob([e], { type: "application/octet-stream" }));
	Object.assign(document.createElement("a"), {
		href: n,
		download: t
	}).click(), setTimeout(() => URL.revokeObjectURL(n), 6e4);
}
export { e as t };
