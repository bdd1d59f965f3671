import{$r as e,Br as t,C as n,Cr as r,En as i,Et as a,Lr as o,Rr as s,S as c,Tt as l,Ur as u,Ut as d,Xn as f,Xr as p,Z as m,_t as h,fr as g,ft as _,gt as ee,ii as v,mr as y,mt as te,nr as ne,pt as b,ri as x,s as S,tr as re,vr as ie,vt as C,xt as ae,yt as w,zr as oe}from"./shared.js";import{I as se,f as ce,lt as T,r as E,w as D}from"./words.js";import{t as le}from"./Sheet.js";import{t as O}from"./Notice.js";import{n as k,t as A}from"./labels.js";import{i as j}from"./Versions.js";import{t as ue}from"./Link.js";var M=s({loading:`Loading…`,status:`Status`,subject:`Applies to`,reference:`Case reference`,"reference.hint":`stored permanently; no personal data`,"tab.label":`Topic`,"tab.erasure":`Erasure`,"tab.export":`Access export`,"tab.holds":`Legal holds`,"tab.retention":`Retention`,"kind.contact":`Contact`,"kind.session":`Conversation`,"kind.service":`Service`,"find.kind":`Type`,"find.contact":`Name, email, phone, customer number or contact ID`,"find.session":`Conversation ID`,"find.service":`Service name, as in the configuration`,"find.search":`Search`,"find.select":`Select`,"find.change":`Change`,"find.count":{one:`{count} contact found`,other:`{count} contacts found`},"find.conversations":`Conversations without a contact that contain these words:`,"find.noContact":`Customers who gave only a name have no contact. Supervisors can find their conversations.`,"find.history":`See all matches in the inbox`,"find.notAnId":`A conversation ID has 36 characters. It is in the address of the open conversation.`,"preview.title":`Conversations`,"preview.hint":`Exclude conversations of other people. Anyone could have typed the address of an unverified one.`,"preview.none":`There are no conversations.`,"preview.merged":`This covers {count} profiles of this person.`,"preview.duplicates":`These contacts may be the same person, and are not included. If they are, merge them first or make a request for each.`,"preview.include":`Include`,"preview.includeOne":`Include the conversation of {time}`,"preview.started":`Started`,"preview.supplied":`Given by the customer`,"preview.unit":`Unit`,"preview.verified":`Verified`,"preview.unverified":`Unverified`,"preview.open":`still open`,"preview.held":`on legal hold`,"erasure.title":`Erase a contact or conversation`,"erasure.intro":`Erasure removes messages, files and personal details. Totals in reports stay.`,"erasure.held":`Data on legal hold is erased only after the hold is released.`,"erasure.start":`Erase…`,"erasure.confirm":`Confirm the erasure`,"erasure.contact":{one:`The contact and {count} conversation will be erased, even if it is open. This cannot be undone.`,other:`The contact and {count} conversations will be erased, including open ones. This cannot be undone.`},"erasure.conversations":{one:`{count} conversation will be erased, even if it is open. This cannot be undone.`,other:`{count} conversations will be erased, including open ones. This cannot be undone.`},"erasure.oneSubject":`Email threads with other subjects stay. To erase those too, erase the contact.`,"erasure.type":`To confirm, type the number of conversations ({count})`,"erasure.go":`Erase permanently`,"erasure.requests":`Erasure requests`,"erasure.none":`There are no erasure requests.`,"erasure.requested":`Requested`,"erasure.certificate":`Certificate`,"erasure.key":`Public key`,"erasure.newer":`Newer`,"erasure.older":`Older`,"erasure.running":`In progress`,"erasure.partial":`Waiting for a legal hold`,"erasure.complete":`Complete`,"erasure.progress":{one:`{erased} of {count} conversation erased`,other:`{erased} of {count} conversations erased`},"erasure.heldCount":`{count} on hold`,"erasure.contactHeld":`profile on hold`,"erasure.retrying":`Retrying after an error: {error}`,"certificate.title":`Certificate of erasure`,"certificate.print":`Print`,"certificate.download":`Download the signed file`,"certificate.request":`Request`,"certificate.issued":`Issued`,"certificate.erased":`Erased`,"certificate.counts":`Conversations: {conversations}, messages and events: {events}, files: {files}`,"certificate.held":`Kept on legal hold`,"certificate.excluded":`Excluded conversations`,"certificate.integrations":`Possible recipients`,"certificate.search":`Search index pending on`,"certificate.residual":`Backups expire after`,"certificate.remains":`What erasure does not remove`,"certificate.proof":`This is a readable copy. Only the signed file can be verified.`,"export.title":`Export a person's data`,"export.intro":`The ZIP file has the profile, conversations and files. Verify the requester's identity before you send it.`,"export.internal":`Add notes and staff-only messages in a separate folder, for review`,"export.go":`Download ZIP file`,"export.running":`Downloading…`,"export.interrupted":`The export was interrupted, and nothing was saved. Try again.`,"holds.title":`Place a legal hold`,"holds.intro":`A hold blocks erasure, retention, redaction and the deletion of files and contact data. It covers whole threads.`,"holds.place":`Place hold`,"holds.tooLate":`The hold is active, but the erasure of these had already begun: {ids}`,"holds.active":`Active holds`,"holds.filter":`Filter by reference or ID`,"holds.shown":`Showing {shown} of {total}`,"holds.none":`There are no legal holds.`,"holds.placed":`Placed`,"holds.action":`Action`,"holds.release":`Release`,"holds.releaseTitle":`Release the hold {reference}?`,"holds.releaseHint":`Waiting erasure requests and retention may then delete the data at once.`,"holds.releaseGo":`Release hold`,"retention.title":`Retention rules`,"retention.intro":`Data without a rule is kept forever.`,"retention.none":`There are no rules, so nothing is deleted.`,"retention.data":`Data`,"retention.keep":`Kept for`,"retention.pending":`Pending change`,"retention.conversations":`Conversations of {service}`,"retention.contacts":`Contacts without conversations`,"retention.agent_days":`Agents' working days`,"retention.audit":`Audit log`,"retention.forever":`Forever`,"retention.from":`{keep}, from {time}`,"retention.pass":`Daily pass`,"retention.run":`Run now`,"retention.noPass":`No pass has run yet.`,"retention.running":`Running since {time}.`,"retention.finished":`Finished on {time}.`,"retention.counts":`Erased conversations: {conversations}, contacts: {contacts}, working days: {agent_days}. Kept on hold: {held}.`,"retention.paused":`Retention is paused, because the server's clock jumped to {time}. If that is wrong, fix the clock first.`,"retention.today":`Today's date`,"retention.confirm":`Confirm date and resume`,"error.noSession":`There is no conversation with this ID.`,"error.changed":`The list of conversations has changed. Check it again.`,"error.backfill":`Earlier conversations are still being linked to contacts. Try again later.`,"error.level":`This requires storage level 3. Raise it under Settings › Storage.`},{de:()=>o(()=>import(`./privacy-de.js`),[],import.meta.url)})
,de=1e3
,et={no_session:`error.noSession`,erasure_changed:`error.changed`,backfill_running:`error.backfill`,level_too_low:`error.level`}
;function N(e){let t=e.code&&et[e.code]
;return t?M(t):te(e)}
var P=(...e)=>({"Idempotency-Key":p(ie,e)})
;function F(e,t){x(()=>{let n=t?setTimeout(()=>void e.load(),de):void 0
;return()=>clearTimeout(n)},[e,t,e.data.value])
}
var I=e=>new Intl.DateTimeFormat(t.value,{dateStyle:`medium`,timeStyle:`short`}).format(new Date(e))
,L=e=>ce({"x-kind":`duration`},e)
,R=({problem:e})=>e&&i(O,{kind:`error`,children:N(e.details)})
;function z({label:e,columns:t,children:n}){return i(`section`,{class:`privacy-table`,tabIndex:0,role:`group`,"aria-label":e,children:i(`table`,{class:`admin-table`,children:[i(`thead`,{children:i(`tr`,{children:t.map(e=>i(`th`,{scope:`col`,children:e},e))})}),i(`tbody`,{children:n})]})})}
var B=({session:e,children:t})=>i(`a`,{href:m({view:`all`,open:e}),children:t})
;function V({of:{session:e,contact_id:t,service:n}}){let r=e??t
,a=i(`span`,{title:r,children:r&&!se.value?`…${r.slice(-8)}`:r??n})
;return i(v,{children:[M(e?`kind.session`:t?`kind.contact`:`kind.service`),` `,e?i(B,{session:e,children:a}):a]})}
var H=({value:e,onInput:t})=>i(a,{label:M(`reference`),hint:M(`reference.hint`),required:!0,maxLength:100,autocomplete:`off`,value:e,onInput:({currentTarget:e})=>t(e.value)})
,U=[`contact`,`session`]
,tt=20
,nt=/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i
;function W(e){let{contact:t,session:r,service:i}=n.value
;return t?{contact_id:t}:r?{session:r}:i&&e.includes(`service`)?{service:i}:null}
var G=(e={})=>c({contact:``,session:``,service:``,...e},{step:!0})
,K=async e=>e?(await f(`GET /v1/admin/contacts`,{query:{q:e}})).contacts:null
;function q({kinds:t}){let n=W(t)
,r=e(null)
,a=e(!0)
;return x(()=>{a.current||r.current?.querySelector(`input.field, button`)?.focus(),a.current=!1
},[n===null]),i(`div`,{ref:r,children:n?i(rt,{subject:n}):i(at,{kinds:t})})}
function rt({subject:e}){let t=`contact_id`in e?e.contact_id:``
,n=b(()=>K(t),t).data.value?.[0]
;return i(`div`,{class:`privacy-subject`,children:[i(`div`,{class:`grow`,children:[n&&i(`p`,{children:[i(`b`,{dir:`auto`,children:k(n)}),` `,A(n)]}),i(`p`,{children:i(V,{of:e})})]}),i(l,{small:!0,onClick:()=>G(),children:M(`find.change`)})]})}
function it({id:e}){let t=b(()=>K(e),e).data.value?.[0]
;return i(l,{small:!0,onClick:()=>G({contact:e}),children:[i(`bdi`,{children:t?k(t):e}),` `,t&&i(`span`,{class:`soft`,children:A(t)})]})}
function at({kinds:e}){let t=u(`contact`)
,n=u(``)
,r=u(``)
,{data:o,problem:s}=b(()=>K(n.value),n.value)
,c=e=>{let i=String(new FormData(e).get(`subject`)).trim()
;r.value=t.value===`session`&&!nt.test(i)?M(`find.notAnId`):``,t.value===`contact`?n.value=i:r.value||G({[t.value]:i})
}
,d=t.value===`contact`?o.value:null
;return i(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),c(e.currentTarget)
},children:[i(`div`,{class:`admin-toolbar`,children:[i(a,{label:M(`find.kind`),choices:e.map(e=>({value:e,label:M(`kind.${e}`)})),value:t.value,onChange:({currentTarget:e})=>t.value=e.value}),i(`div`,{class:`grow`,children:i(a,{label:M(`find.${t.value}`),name:`subject`,required:!0,autocomplete:`off`,error:r.value})}),i(l,{type:`submit`,children:M(t.value===`contact`?`find.search`:`find.select`)})]}),i(R,{problem:s.value}),i(`p`,{class:`soft`,role:`status`,children:d&&M(`find.count`,{count:d.length})}),d?.map(e=>i(l,{class:`privacy-hit`,onClick:()=>G({contact:e.contact_id}),children:[i(`b`,{dir:`auto`,children:k(e)}),` `,i(`span`,{class:`soft cut`,children:A(e)})]},e.contact_id)),d&&i(ot,{query:n.value})]})}
function ot({query:e}){let t=`"${e.replaceAll(`"`,` `)}"`
,n=b(async()=>re.peek()?f(`GET /v1/records`,{query:{q:t,limit:tt}}):null,t).data.value?.records.filter(({contact_id:e,session:t})=>e===t)??[]
;return i(v,{children:[n.length>0&&i(`p`,{class:`soft`,children:M(`find.conversations`)}),n.map(({session:e,contact:t,service:n,started:r})=>i(l,{class:`privacy-hit`,onClick:()=>G({session:e}),children:[i(`b`,{dir:`auto`,children:t.name??M(`kind.session`)}),` `,i(`span`,{class:`soft cut`,children:[I(r),` · `,E({section:`service`,name:n})]})]},e)),i(`p`,{class:`soft`,children:[M(`find.noContact`),` `,i(`a`,{href:m({view:`all`,q:t}),children:M(`find.history`)})]})]})}
var st=6e4
;function J(e){let t={query:{dry_run:!0},body:e,timeoutMs:st}
,n=b(()=>f(`POST /v1/admin/erasures`,t),``)
,r=u(new Set)
,i=n.data.value?.conversations.map(({session:e})=>e)??[]
,a=i.filter(e=>r.value.has(e))
;return{resource:n,excluded:r,exclude:a,toggle:e=>{let t=new Set(r.value)
;t.delete(e)||t.add(e),r.value=t
},count:i.length-a.length}}
var ct=({verified:e,open:t,held:n})=>[M(e?`preview.verified`:`preview.unverified`),t&&M(`preview.open`),n&&M(`preview.held`)].filter(Boolean).join(`, `)
;function Y({preview:{resource:e,excluded:t,toggle:n}}){let{value:r}=e.data
;if(e.problem.value)return i(R,{problem:e.problem.value});if(!r)return i(`p`,{class:`soft`,children:M(`loading`)});let a=[`preview.include`,`preview.started`,`preview.supplied`,`kind.service`,`preview.unit`,`status`].filter(e=>e!==`preview.unit`||!D.value).map(e=>M(e))
;return i(v,{children:[r.contacts.length>1&&i(`p`,{children:M(`preview.merged`,{count:r.contacts.length})}),r.duplicates?.length>0&&i(O,{kind:`warning`,children:M(`preview.duplicates`)}),r.duplicates?.map(e=>i(`div`,{children:i(it,{id:e})},e)),i(`p`,{class:`soft`,children:M(r.conversations.length?`preview.hint`:`preview.none`)}),r.conversations.length>0&&i(z,{label:M(`preview.title`),columns:a,children:r.conversations.map(e=>{let{session:r,started:a,service:o,unit:s}=e
;return i(`tr`,{"data-session":r,children:[i(`td`,{children:i(`input`,{type:`checkbox`,"aria-label":M(`preview.includeOne`,{time:I(a)}),checked:!t.value.has(r),onChange:()=>n(r)})}),i(`td`,{children:i(B,{session:r,children:I(a)})}),i(`td`,{dir:`auto`,children:e.supplied?.join(`, `)}),i(`td`,{children:E({section:`service`,name:o})}),!D.value&&i(`td`,{children:E({section:`unit`,name:s})}),i(`td`,{children:ct(e)})]},r)})})]})}
async function lt(e){let t={Authorization:`Bearer ${ne.peek()?.token??``}`,"Content-Type":`application/json`}
,n=()=>Promise.reject(M(`export.interrupted`))
,r={method:`POST`,headers:t,body:JSON.stringify(e)}
,i=await fetch(new URL(`v1/admin/access-exports`,g),r).catch(n)
;if(!i.ok)throw new y(i.status,await i.json().catch(()=>null));S(await i.blob().catch(n),`access-export-${e.contact_id??e.session}.zip`)
}
function ut({subject:e}){let t=J(e)
,n=u(!1)
,{busy:r,error:a,run:o}=_(N)
;return i(v,{children:[i(Y,{preview:t}),t.resource.data.value&&i(v,{children:[i(`label`,{class:`row`,children:[i(`input`,{type:`checkbox`,checked:n.value,onChange:()=>n.value=!n.value}),M(`export.internal`)]}),i(`div`,{class:`row`,children:[i(l,{primary:!0,icon:d,"aria-disabled":r.value,onClick:()=>void o(()=>lt({...e,exclude:t.exclude,internal:n.value})),children:M(`export.go`)}),i(`span`,{class:`soft`,role:`status`,children:r.value&&M(`export.running`)})]}),i(C,{text:a.value})]})]})}
function dt(e){let{conversations:t,events:n,files:r,session:i,contact_id:a,held_conversations:o,residual_period:s}=e
,c=[o>0&&M(`erasure.heldCount`,{count:o}),e.contact_held&&M(`erasure.contactHeld`)]
;return[[`reference`,e.reference],[`status`,M(`erasure.${e.status}`)],[i?`kind.session`:`kind.contact`,i??a],[`certificate.request`,e.request],[`erasure.requested`,`${I(e.requested_at)} · ${j(e.requested_by)}`],[`certificate.issued`,I(e.issued_at)],[`certificate.erased`,M(`certificate.counts`,{conversations:t,events:n,files:r})],[`certificate.held`,c.filter(Boolean).join(`, `)],[`certificate.excluded`,e.excluded_conversations],[`certificate.integrations`,e.integrations.join(`, `)],[`certificate.search`,e.search_pending.join(`, `)],[`certificate.residual`,s&&L(s)]].filter(([,e])=>e)}
function en({signed:e,onClose:t}){let n=function(e){let t=atob((e.split(`.`)[1]??``).replaceAll(`-`,`+`).replaceAll(`_`,`/`))
;return JSON.parse(new TextDecoder().decode(Uint8Array.from(t,e=>e.charCodeAt(0))))}(e.certificate)
;return i(ae,{label:M(`certificate.title`),class:`form-dialog privacy-certificate`,onClose:t,children:i(`form`,{children:[i(`h2`,{children:M(`certificate.title`)}),i(`dl`,{children:dt(n).map(([e,t])=>i(`div`,{children:[i(`dt`,{class:`soft`,children:M(e)}),i(`dd`,{children:t})]},e))}),i(`h3`,{children:M(`certificate.remains`)}),i(`ul`,{class:`admin-words`,children:n.remains.map(e=>i(`li`,{lang:ee(e),children:h(e).replace(`in search_pending`,`above`)},e))}),i(`p`,{class:`soft`,children:M(`certificate.proof`)}),i(`div`,{class:`row wrap actions`,children:[i(l,{onClick:t,children:r(`form.close`)}),i(l,{icon:d,onClick:()=>S(JSON.stringify(e,null,2),`erasure-${n.request}.json`),children:M(`certificate.download`)}),i(l,{primary:!0,onClick:()=>print(),children:M(`certificate.print`)})]})]})})}
var tn=async()=>S((await f(`GET /v1/admin/erasure-key`,{})).pem,`erasure-key.pem`)
;function nn(){let e=u([])
,t=e.value.at(-1)??``
,n=b(()=>f(`GET /v1/admin/erasures`,{query:{cursor:t}}),t)
,{erasures:r,cursor:a}=n.data.value??{}
;F(n,r?.some(({status:e})=>e!==`complete`)??!1);
let{error:o,run:s}=_(N)
,c=u(null)
,p=async e=>{c.value=await f(`GET /v1/admin/erasures/{erasure}/certificate`,{path:{erasure:e}})
}
,m=[M(`reference`),M(`subject`),M(`erasure.requested`),M(`status`),M(`erasure.certificate`)]
;return i(v,{children:[i(`div`,{class:`row privacy-heading`,children:[i(`h2`,{class:`grow`,children:M(`erasure.requests`)}),i(l,{small:!0,icon:d,onClick:()=>void s(tn),children:M(`erasure.key`)})]}),c.value&&i(en,{signed:c.value,onClose:()=>c.value=null}),i(R,{problem:n.problem.value}),i(C,{text:o.value}),r?.length===0&&i(`p`,{class:`soft`,children:M(`erasure.none`)}),!!r?.length&&i(z,{label:M(`erasure.requests`),columns:m,children:r.map(e=>i(`tr`,{children:[i(`td`,{dir:`auto`,children:e.reference}),i(`td`,{children:i(V,{of:e})}),i(`td`,{children:[I(e.requested_at),i(`p`,{class:`soft small-text`,children:j(e.requested_by)})]}),i(`td`,{children:i(rn,{erasure:e})}),i(`td`,{children:e.certificates>0&&i(l,{small:!0,onClick:()=>void s(()=>p(e.id)),children:M(`erasure.certificate`)})})]},e.id))}),(t||a)&&i(`div`,{class:`row`,children:[i(l,{small:!0,disabled:!t,onClick:()=>e.value=e.value.slice(0,-1),children:M(`erasure.newer`)}),i(l,{small:!0,disabled:!a,onClick:()=>e.value=[...e.value,a??``],children:M(`erasure.older`)})]})]})}
function rn({erasure:{status:e,erased:t,conversations:n,held:r,contact_held:a,last_error:o}}){let s=[M(`erasure.progress`,{erased:t,count:n}),r>0&&M(`erasure.heldCount`,{count:r}),a&&M(`erasure.contactHeld`)]
;return i(v,{children:[i(`b`,{role:`status`,children:M(`erasure.${e}`)}),i(`p`,{class:`soft small-text`,children:s.filter(Boolean).join(`, `)}),o&&i(`p`,{class:`error-line small-text`,children:M(`erasure.retrying`,{error:o})})]})}
function an({subject:e,onAccepted:t}){let n=J(e)
,r=u(!1)
,{value:a}=n.resource.data
,o=a?.contact_held||a?.conversations.some(({held:e})=>e)
;return i(v,{children:[i(Y,{preview:n}),o&&i(O,{kind:`warning`,children:M(`erasure.held`)}),a&&i(`div`,{children:i(l,{primary:!0,disabled:n.count===0&&`session`in e,onClick:()=>r.value=!0,children:M(`erasure.start`)})}),r.value&&i(on,{subject:e,preview:n,onAccepted:t,onClose:()=>r.value=!1})]})}
function on({subject:e,preview:{resource:t,exclude:n,count:r},onAccepted:o,onClose:s}){let[c,l]=[u(``),u(``)]
,{busy:d,error:p,run:m}=_(N)
,h=P(c.value,r)
,g=async()=>{let i={...e,exclude:n,reference:c.value.trim(),confirmed_count:r}
;await f(`POST /v1/admin/erasures`,{header:h,body:i,timeoutMs:6e4}).catch(e=>{throw e instanceof y&&e.code===`erasure_changed`&&t.load(),e}),o()
}
;return i(w,{title:M(`erasure.confirm`),action:M(`erasure.go`),disabled:d.value||l.value.trim()!==String(r),error:p.value,onSubmit:()=>void m(g),onClose:s,children:[i(`p`,{children:M(`session`in e?`erasure.conversations`:`erasure.contact`,{count:r})}),`session`in e&&i(`p`,{children:M(`erasure.oneSubject`)}),i(H,{value:c.value,onInput:e=>c.value=e}),i(a,{label:M(`erasure.type`,{count:String(r)}),inputMode:`numeric`,autocomplete:`off`,onInput:({currentTarget:e})=>l.value=e.value})]})}
var X=[...U,`service`]
,Z=200
;function sn({subject:e,onPlaced:t}){let n=u(``)
,{busy:r,error:a,run:o}=_(N)
,s=P(n.value)
,c=async()=>{let r={...e,reference:n.value.trim()}
;t((await f(`POST /v1/admin/holds`,{header:s,body:r})).already_erasing)
}
;return i(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),o(c)
},children:[i(`div`,{class:`admin-toolbar`,children:[i(`div`,{class:`grow`,children:i(H,{value:n.value,onInput:e=>n.value=e})}),i(l,{type:`submit`,primary:!0,disabled:r.value,children:M(`holds.place`)})]}),i(C,{text:a.value})]})}
function cn({hold:{id:e,reference:t},onClose:n}){let{busy:r,error:a,run:o}=_(N)
,s=async()=>{await f(`DELETE /v1/admin/holds/{hold}`,{path:{hold:e}}).catch(e=>{if(!(e instanceof y&&e.status===404))throw e}),n()
}
;return i(w,{title:M(`holds.releaseTitle`,{reference:oe(t)}),action:M(`holds.releaseGo`),disabled:r.value,error:a.value,onSubmit:()=>void o(s),onClose:n,children:i(`p`,{children:M(`holds.releaseHint`)})})}
function ln({started_at:e,finished_at:t,conversations:n,contacts:r,agent_days:i,held:a}){return`${M(t?`retention.finished`:`retention.running`,{time:I(t??e)})} ${M(`retention.counts`,{conversations:n,contacts:r,agent_days:i,held:a})}`}
function un({rules:e}){return e.length===0?i(`p`,{children:M(`retention.none`)}):i(z,{label:M(`retention.title`),columns:[M(`retention.data`),M(`retention.keep`),M(`retention.pending`)],children:e.map(({kind:e,service:t=``,keep:n,pending:r})=>i(`tr`,{children:[i(`td`,{children:M(`retention.${e}`,{service:E({section:`service`,name:t})})}),i(`td`,{children:n?L(n):M(`retention.forever`)}),i(`td`,{children:r&&i(`b`,{children:M(`retention.from`,{keep:L(r.keep),time:I(r.effective_at)})})})]},`${e} ${t}`))})}
function dn({now:e,onConfirm:t}){return i(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),t(String(new FormData(e.currentTarget).get(`date`)))
},children:[i(O,{kind:`warning`,children:M(`retention.paused`,{time:I(e)})}),i(`div`,{class:`admin-toolbar`,children:[i(a,{label:M(`retention.today`),name:`date`,type:`date`,required:!0}),i(l,{type:`submit`,primary:!0,children:M(`retention.confirm`)})]})]})}
var Q={erasure:function(){let e=W(U)
,t=u(0)
;return i(v,{children:[i(`h2`,{children:M(`erasure.title`)}),i(`p`,{class:`soft`,children:M(`erasure.intro`)}),i(q,{kinds:U}),e&&i(an,{subject:e,onAccepted:()=>{t.value+=1,G()
}},JSON.stringify(e)),i(nn,{},t.value)]})},export:function(){let e=W(U)
;return i(v,{children:[i(`h2`,{children:M(`export.title`)}),i(`p`,{class:`soft`,children:M(`export.intro`)}),i(q,{kinds:U}),e&&i(ut,{subject:e},JSON.stringify(e))]})},holds:function(){let e=W(X)
,t=b(()=>f(`GET /v1/admin/holds`,{}),``)
,n=u([])
,r=u(null)
,o=e=>{n.value=e,G(),t.load()
}
,s=t.data.value?.holds
,c=u(``)
,d=c.value.trim().toLowerCase()
,p=(s??[]).filter(e=>[e.reference,e.session,e.contact_id,e.service].some(e=>e?.toLowerCase().includes(d)))
;return i(v,{children:[i(`h2`,{children:M(`holds.title`)}),i(`p`,{class:`soft`,children:M(`holds.intro`)}),i(q,{kinds:X}),e&&i(sn,{subject:e,onPlaced:o},JSON.stringify(e)),n.value.length>0&&i(O,{kind:`error`,children:M(`holds.tooLate`,{ids:n.value.join(`, `)})}),i(`h2`,{class:`privacy-heading`,children:M(`holds.active`)}),i(R,{problem:t.problem.value}),s?.length===0&&i(`p`,{class:`soft`,children:M(`holds.none`)}),s&&(s.length>Z||c.value)&&i(a,{type:`search`,label:M(`holds.filter`),hint:M(`holds.shown`,{shown:Math.min(p.length,Z),total:s.length}),value:c.value,onInput:({currentTarget:e})=>c.value=e.value}),p.length>0&&i(z,{label:M(`holds.active`),columns:[M(`reference`),M(`subject`),M(`holds.placed`),M(`holds.action`)],children:p.slice(0,Z).map(e=>i(`tr`,{children:[i(`td`,{dir:`auto`,children:e.reference}),i(`td`,{children:i(V,{of:e})}),i(`td`,{children:[I(e.placed_at),i(`p`,{class:`soft small-text`,children:j(e.placed_by)})]}),i(`td`,{children:i(l,{small:!0,onClick:()=>r.value=e,children:M(`holds.release`)})})]},e.id))}),r.value&&i(cn,{hold:r.value,onClose:()=>{r.value=null,t.load()
}})]})},retention:function(){let e=b(()=>f(`GET /v1/admin/retention`,{}),``)
,{value:t}=e.data
,n=!!t&&!t.paused&&(t.pass_requested||!!t.pass&&!t.pass.finished_at)
;F(e,n);
let{error:r,run:a}=_(N)
,o=t=>void a(()=>t().then(()=>e.load()))
;return i(v,{children:[i(`h2`,{children:M(`retention.title`)}),i(`p`,{class:`soft`,children:[M(`retention.intro`),` `,i(ue,{to:{section:`privacy`},children:T(`retention.review`)})]}),i(R,{problem:e.problem.value}),t?.paused&&i(dn,{now:t.now,onConfirm:e=>o(()=>f(`POST /v1/admin/retention/confirm-date`,{body:{date:e}}))}),t&&i(un,{rules:t.rules}),t&&i(v,{children:[i(`div`,{class:`row privacy-heading`,children:[i(`h2`,{class:`grow`,children:M(`retention.pass`)}),i(l,{small:!0,disabled:n||t.paused||!t.rules.some(({keep:e})=>e),onClick:()=>o(()=>f(`POST /v1/admin/retention/passes`,{})),children:M(`retention.run`)})]}),i(`p`,{role:`status`,children:t.pass?ln(t.pass):M(`retention.noPass`)})]}),i(C,{text:r.value})]})}}
,$=Object.keys(Q)
;function er(){let e=$.find(e=>e===n.value.tab)??`erasure`
,t=Q[e]
;return i(le,{title:T(`page.privacy`),class:`privacy`,children:[i(`fieldset`,{class:`switch`,children:[i(`legend`,{class:`unseen`,children:M(`tab.label`)}),$.map(t=>i(`label`,{children:[i(`input`,{type:`radio`,name:`privacy-tab`,checked:t===e,onChange:()=>c({tab:t},{step:!0})}),M(`tab.${t}`)]},t))]}),i(t,{})]})}
export{er as default};