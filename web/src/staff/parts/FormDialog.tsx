/** A modal form with a title, an error line, and buttons to cancel and submit. */

import type { ComponentChildren } from "preact";
import { tStaff } from "../../i18n/staff.ts";
import { Button } from "../../ui/index.tsx";
import { Dialog } from "./Dialog.tsx";

export interface FormDialogProps {
  title: string;
  /** The label of the submit button. Without it, the dialog can only be closed. */
  action?: string | undefined;
  disabled?: boolean;
  error?: string;
  /** There is nothing left to cancel, so only the submit button is shown. */
  isFinal?: boolean;
  /** A further button. */
  extra?: ComponentChildren;
  onSubmit?: (fields: FormData) => void;
  onClose: () => void;
  children: ComponentChildren;
}

export function FormDialog({ title, action, disabled, error, isFinal, extra, onSubmit, onClose, children }: FormDialogProps) {
  return (
    <Dialog label={title} class="form-dialog" onClose={onClose}>
      <form
        onSubmit={(submit) => {
          submit.preventDefault();
          // The dialog may be within another form.
          submit.stopPropagation();
          if (!disabled) onSubmit?.(new FormData(submit.currentTarget));
        }}
      >
        <h2>{title}</h2>
        {children}
        <ErrorLine text={error} />
        <div class="row actions">
          {extra}
          {!isFinal && <Button onClick={onClose}>{tStaff(action ? "form.cancel" : "form.close")}</Button>}
          {action && (
            <Button type="submit" primary disabled={disabled}>
              {action}
            </Button>
          )}
        </div>
      </form>
    </Dialog>
  );
}

export const ErrorLine = ({ text }: { text: string | undefined }) =>
  text ? (
    <p class="error-line" role="alert">
      {text}
    </p>
  ) : null;

interface OptionProps {
  name: string;
  value: string;
  checked: boolean;
  disabled?: boolean;
  onSelect: () => void;
  /** The second line. */
  detail?: ComponentChildren;
  /** Shown at the end of the row. */
  status?: ComponentChildren;
  children: ComponentChildren;
}

/** A radio button that fills a row. Put several into a `<fieldset class="options">`. */
export function Option({ onSelect, detail, status, children, ...input }: OptionProps) {
  return (
    <label class="option">
      <input type="radio" {...input} onChange={onSelect} />
      <span class="grow">
        <span class="cut" dir="auto">
          {children}
        </span>
        {detail && <span class="small-text soft">{detail}</span>}
      </span>
      {status && <span class="small-text soft">{status}</span>}
    </label>
  );
}
