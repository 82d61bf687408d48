import { element } from '../page';

/** Enough to read a page of A4: about 170 dots an inch. */
const LONGEST_SIDE = 2000;
const JPEG_QUALITY = 0.8;

/** Returns the file itself if it is not a photo, is small already, or cannot be read by this browser. */
export async function shrink(file: File): Promise<File> {
  // Chrome 80 would draw an upright photo on its side
  if (file.type !== 'image/jpeg' || !CSS.supports('image-orientation', 'from-image')) return file;
  const photo = element('img', { src: URL.createObjectURL(file) });
  try {
    await new Promise((onload, onerror) => Object.assign(photo, { onload, onerror }));
    const scale = LONGEST_SIDE / Math.max(photo.width, photo.height);
    if (scale >= 1) return file;
    const canvas = element('canvas', {
      width: Math.round(photo.width * scale),
      height: Math.round(photo.height * scale),
    });
    canvas.getContext('2d')?.drawImage(photo, 0, 0, canvas.width, canvas.height);
    const small = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, file.type, JPEG_QUALITY));
    return small && small.size < file.size ? new File([small], file.name, { type: file.type }) : file;
  } catch {
    return file;
  } finally {
    URL.revokeObjectURL(photo.src);
  }
}

/** Replaces the photos of an input with smaller ones. */
export async function shrinkInPlace(input: HTMLInputElement): Promise<void> {
  try {
    const small = new DataTransfer();
    for (const file of [...(input.files ?? [])]) small.items.add(await shrink(file));
    input.files = small.files;
  } catch {
    // Safari 14.0 cannot change the files of an input, and sends them as they are
  }
}
