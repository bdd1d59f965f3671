import { BotIcon, Button, Face, Field, SendIcon } from "./index.tsx";

export const Buttons = () => (
  <p class="row">
    <Button main icon={SendIcon}>
      Send
    </Button>
    <Button>Transfer</Button>
    <Button bare>Later</Button>
    <Button only="Send" icon={SendIcon} />
    <Button low>Read</Button>
    <Button disabled>Not now</Button>
  </p>
);

export const Fields = () => (
  <div style={{ display: "grid", gap: "12px", maxWidth: "20rem" }}>
    <Field label="Name" value="Leyla" />
    <Field label="E-mail" hint="if you like" trouble="This is not an e-mail address yet" value="leyla@" />
    <Field label="Topic" none="Please choose" choices={[{ value: "a", label: "An order" }]} />
    <Field label="Question" lines={3} />
  </div>
);

export const Faces = () => (
  <p class="row">
    <Face name="Leyla" />
    <Face name="Ann" ours />
    <Face icon={BotIcon} />
  </p>
);
