/** Shrinks an image until it fits into the configuration. */

export const FILE_BYTES_MAX = 5_000_000;
/** The limit of `appearance.logo`. */
const URL_BYTES_MAX = 16 << 10;
/** Twice the space in the widget's header, for dense screens. */
const [WIDTH, HEIGHT] = [240, 72];

const asUrl = (file: File) =>
  new Promise<string>((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result));
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(file);
  });

/** A `data:` URL of the image's pixels, without its metadata or scripts. Rejects what the browser cannot decode. */
export async function shrinkToDataUrl(file: File): Promise<string> {
  const image = new Image();
  image.src = await asUrl(file);
  await image.decode();
  // An SVG may state no size.
  const ratio = image.naturalWidth / image.naturalHeight || 1;
  for (let height = Math.min(HEIGHT, WIDTH / ratio); ; height *= 0.8) {
    const canvas = Object.assign(document.createElement("canvas"), {
      width: Math.ceil(height * ratio),
      height: Math.ceil(height),
    });
    const context = canvas.getContext("2d");
    if (!context) throw new Error("the browser provides no canvas");
    context.imageSmoothingQuality = "high";
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    // Emails have the logo too, and Outlook cannot show WebP.
    const url = canvas.toDataURL(file.type === "image/jpeg" ? file.type : "image/png", 0.92);
    if (url.length <= URL_BYTES_MAX) return url;
  }
}
