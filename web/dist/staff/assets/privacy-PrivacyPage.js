import{C as e,En as t,Et as n,Gr as r,Kr as i,S as a,Tt as o,Ur as s,Ut as c,Wr as l,Xn as u,Yr as d,Z as f,_t as p,ai as m,br as h,ft as g,gt as _,kr as v,li as y,mt as ee,ni as te,nr as ne,pt as b,s as x,tr as re,ui as S,vr as ie,vt as C,wr as ae,xt as oe,yt as w}from"./shared.js";import{I as se,f as ce,lt as T,r as E,w as D}from"./words.js";import{t as le}from"./Sheet.js";import{t as O}from"./Notice.js";import{n as k,t as A}from"./labels.js";import{i as j}from"./Versions.js";import{t as ue}from"./Link.js";var M=l({loading:`Loading…`,status:`Status`,subject:`Applies to`,reference:`Case reference`,"reference.hint":`stored permanently; no personal data`,"tab.label":`Topic`,"tab.erasure":`Erasure`,"tab.export":`Access export`,"tab.holds":`Legal holds`,"tab.retention":`Retention`,"kind.contact":`Contact`,"kind.session":`Conversation`,"kind.service":`Service`,"find.kind":`Type`,"find.contact":`Name, email, phone, customer number or contact ID`,"find.session":`Conversation ID`,"find.service":`Service name, as in the configuration`,"find.search":`Search`,"find.select":`Select`,"find.change":`Change`,"find.count":{one:`{count} contact found`,other:`{count} contacts found`},"find.conversations":`Conversations without a contact that contain these words:`,"find.noContact":`Customers who gave only a name have no contact. Supervisors can find their conversations.`,"find.history":`See all matches in the inbox`,"find.notAnId":`A conversation ID has 36 characters. It is in the address of the open conversation.`,"preview.title":`Conversations`,"preview.hint":`Exclude conversations of other people. Anyone could have typed the address of an unverified one.`,"preview.none":`There are no conversations.`,"preview.merged":`This covers {count} profiles of this person.`,"preview.duplicates":`These contacts may be the same person, and are not included. If they are, merge them first or make a request for each.`,"preview.include":`Include`,"preview.includeOne":`Include the conversation of {time}`,"preview.started":`Started`,"preview.supplied":`Given by the customer`,"preview.unit":`Unit`,"preview.verified":`Verified`,"preview.unverified":`Unverified`,"preview.open":`still open`,"preview.held":`on legal hold`,"erasure.title":`Erase a contact or conversation`,"erasure.intro":`Erasure removes messages, files and personal details. Totals in reports stay.`,"erasure.held":`Data on legal hold is erased only after the hold is released.`,"erasure.start":`Erase…`,"erasure.confirm":`Confirm the erasure`,"erasure.contact":{one:`The contact and {count} conversation will be erased, even if it is open. This cannot be undone.`,other:`The contact and {count} conversations will be erased, including open ones. This cannot be undone.`},"erasure.conversations":{one:`{count} conversation will be erased, even if it is open. This cannot be undone.`,other:`{count} conversations will be erased, including open ones. This cannot be undone.`},"erasure.oneSubject":`Email threads with other subjects stay. To erase those too, erase the contact.`,"erasure.type":`To confirm, type the number of conversations ({count})`,"erasure.go":`Erase permanently`,"erasure.requests":`Erasure requests`,"erasure.none":`There are no erasure requests.`,"erasure.requested":`Requested`,"erasure.certificate":`Certificate`,"erasure.key":`Public key`,"erasure.newer":`Newer`,"erasure.older":`Older`,"erasure.running":`In progress`,"erasure.partial":`Waiting for a legal hold`,"erasure.complete":`Complete`,"erasure.progress":{one:`{erased} of {count} conversation erased`,other:`{erased} of {count} conversations erased`},"erasure.heldCount":`{count} on hold`,"erasure.contactHeld":`profile on hold`,"erasure.retrying":`Retrying after an error: {error}`,"certificate.title":`Certificate of erasure`,"certificate.print":`Print`,"certificate.download":`Download the signed file`,"certificate.request":`Request`,"certificate.issued":`Issued`,"certificate.erased":`Erased`,"certificate.counts":`Conversations: {conversations}, messages and events: {events}, files: {files}`,"certificate.held":`Kept on legal hold`,"certificate.excluded":`Excluded conversations`,"certificate.integrations":`Possible recipients`,"certificate.search":`Search index pending on`,"certificate.residual":`Backups expire after`,"certificate.remains":`What erasure does not remove`,"certificate.proof":`This is a readable copy. Only the signed file can be verified.`,"export.title":`Export a person's data`,"export.intro":`The ZIP file has the profile, conversations and files. Verify the requester's identity before you send it.`,"export.internal":`Add notes and staff-only messages in a separate folder, for review`,"export.go":`Download ZIP file`,"export.running":`Downloading…`,"export.interrupted":`The export was interrupted, and nothing was saved. Try again.`,"holds.title":`Place a legal hold`,"holds.intro":`A hold blocks erasure, retention, redaction and the deletion of files and contact data. It covers whole threads.`,"holds.place":`Place hold`,"holds.tooLate":`The hold is active, but the erasure of these had already begun: {ids}`,"holds.active":`Active holds`,"holds.filter":`Filter by reference or ID`,"holds.shown":`Showing {shown} of {total}`,"holds.none":`There are no legal holds.`,"holds.placed":`Placed`,"holds.action":`Action`,"holds.release":`Release`,"holds.releaseTitle":`Release the hold {reference}?`,"holds.releaseHint":`Waiting erasure requests and retention may then delete the data at once.`,"holds.releaseGo":`Release hold`,"retention.title":`Retention rules`,"retention.intro":`Data without a rule is kept forever.`,"retention.none":`There are no rules, so nothing is deleted.`,"retention.data":`Data`,"retention.keep":`Kept for`,"retention.pending":`Pending change`,"retention.conversations":`Conversations of {service}`,"retention.contacts":`Contacts without conversations`,"retention.agent_days":`Agents' working days`,"retention.audit":`Audit log`,"retention.forever":`Forever`,"retention.from":`{keep}, from {time}`,"retention.pass":`Daily pass`,"retention.run":`Run now`,"retention.noPass":`No pass has run yet.`,"retention.running":`Running since {time}.`,"retention.finished":`Finished on {time}.`,"retention.counts":`Erased conversations: {conversations}, contacts: {contacts}, working days: {agent_days}. Kept on hold: {held}.`,"retention.paused":`Retention is paused, because the server's clock jumped to {time}. If that is wrong, fix the clock first.`,"retention.today":`Today's date`,"retention.confirm":`Confirm date and resume`,"error.noSession":`There is no conversation with this ID.`,"error.changed":`The list of conversations has changed. Check it again.`,"error.backfill":`Earlier conversations are still being linked to contacts. Try again later.`,"error.level":`This requires storage level 3. Raise it under Settings › Storage.`},{de:()=>s(()=>import(`./privacy-de.js`),[],import.meta.url)})
,de=1e3
,et={no_session:`error.noSession`,erasure_changed:`error.changed`,backfill_running:`error.backfill`,level_too_low:`error.level`}
;function N(e){let t=e.code&&et[e.code]
;return t?M(t):ee(e)}
var P=(...e)=>({"Idempotency-Key":te(ae,e)})
;function F(e,t){y(()=>{let n=t?setTimeout(()=>void e.load(),de):void 0
;return()=>clearTimeout(n)},[e,t,e.data.value])
}
var I=e=>new Intl.DateTimeFormat(i.value,{dateStyle:`medium`,timeStyle:`short`}).format(new Date(e))
,L=e=>ce({"x-kind":`duration`},e)
,R=({problem:e})=>e&&t(O,{kind:`error`,children:N(e.details)})
;function z({label:e,columns:n,children:r}){return t(`section`,{class:`privacy-table`,tabIndex:0,role:`group`,"aria-label":e,children:t(`table`,{class:`admin-table`,children:[t(`thead`,{children:t(`tr`,{children:n.map(e=>t(`th`,{scope:`col`,children:e},e))})}),t(`tbody`,{children:r})]})})}
var B=({session:e,children:n})=>t(`a`,{href:f({view:`all`,open:e}),children:n})
;function V({of:{session:e,contact_id:n,service:r}}){let i=e??n
,a=t(`span`,{title:i,children:i&&!se.value?`…${i.slice(-8)}`:i??r})
;return t(S,{children:[M(e?`kind.session`:n?`kind.contact`:`kind.service`),` `,e?t(B,{session:e,children:a}):a]})}
var H=({value:e,onInput:r})=>t(n,{label:M(`reference`),hint:M(`reference.hint`),required:!0,maxLength:100,autocomplete:`off`,value:e,onInput:({currentTarget:e})=>r(e.value)})
,U=[`contact`,`session`]
,tt=20
,nt=/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i
;function W(t){let{contact:n,session:r,service:i}=e.value
;return n?{contact_id:n}:r?{session:r}:i&&t.includes(`service`)?{service:i}:null}
var G=(e={})=>a({contact:``,session:``,service:``,...e},{step:!0})
,K=async e=>e?(await u(`GET /v1/admin/contacts`,{query:{q:e}})).contacts:null
;function q({kinds:e}){let n=W(e)
,r=m(null)
,i=m(!0)
;return y(()=>{i.current||r.current?.querySelector(`input.field, button`)?.focus(),i.current=!1
},[n===null]),t(`div`,{ref:r,children:n?t(rt,{subject:n}):t(at,{kinds:e})})}
function rt({subject:e}){let n=`contact_id`in e?e.contact_id:``
,r=b(()=>K(n),n).data.value?.[0]
;return t(`div`,{class:`privacy-subject`,children:[t(`div`,{class:`grow`,children:[r&&t(`p`,{children:[t(`b`,{dir:`auto`,children:k(r)}),` `,A(r)]}),t(`p`,{children:t(V,{of:e})})]}),t(o,{small:!0,onClick:()=>G(),children:M(`find.change`)})]})}
function it({id:e}){let n=b(()=>K(e),e).data.value?.[0]
;return t(o,{small:!0,onClick:()=>G({contact:e}),children:[t(`bdi`,{children:n?k(n):e}),` `,n&&t(`span`,{class:`soft`,children:A(n)})]})}
function at({kinds:e}){let r=d(`contact`)
,i=d(``)
,a=d(``)
,{data:s,problem:c}=b(()=>K(i.value),i.value)
,l=e=>{let t=String(new FormData(e).get(`subject`)).trim()
;a.value=r.value===`session`&&!nt.test(t)?M(`find.notAnId`):``,r.value===`contact`?i.value=t:a.value||G({[r.value]:t})
}
,u=r.value===`contact`?s.value:null
;return t(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),l(e.currentTarget)
},children:[t(`div`,{class:`admin-toolbar`,children:[t(n,{label:M(`find.kind`),choices:e.map(e=>({value:e,label:M(`kind.${e}`)})),value:r.value,onChange:({currentTarget:e})=>r.value=e.value}),t(`div`,{class:`grow`,children:t(n,{label:M(`find.${r.value}`),name:`subject`,required:!0,autocomplete:`off`,error:a.value})}),t(o,{type:`submit`,children:M(r.value===`contact`?`find.search`:`find.select`)})]}),t(R,{problem:c.value}),t(`p`,{class:`soft`,role:`status`,children:u&&M(`find.count`,{count:u.length})}),u?.map(e=>t(o,{class:`privacy-hit`,onClick:()=>G({contact:e.contact_id}),children:[t(`b`,{dir:`auto`,children:k(e)}),` `,t(`span`,{class:`soft cut`,children:A(e)})]},e.contact_id)),u&&t(ot,{query:i.value})]})}
function ot({query:e}){let n=`"${e.replaceAll(`"`,` `)}"`
,r=b(async()=>re.peek()?u(`GET /v1/records`,{query:{q:n,limit:tt}}):null,n).data.value?.records.filter(({contact_id:e,session:t})=>e===t)??[]
;return t(S,{children:[r.length>0&&t(`p`,{class:`soft`,children:M(`find.conversations`)}),r.map(({session:e,contact:n,service:r,started:i})=>t(o,{class:`privacy-hit`,onClick:()=>G({session:e}),children:[t(`b`,{dir:`auto`,children:n.name??M(`kind.session`)}),` `,t(`span`,{class:`soft cut`,children:[I(i),` · `,E({section:`service`,name:r})]})]},e)),t(`p`,{class:`soft`,children:[M(`find.noContact`),` `,t(`a`,{href:f({view:`all`,q:n}),children:M(`find.history`)})]})]})}
var st=6e4
;function J(e){let t={query:{dry_run:!0},body:e,timeoutMs:st}
,n=b(()=>u(`POST /v1/admin/erasures`,t),``)
,r=d(new Set)
,i=n.data.value?.conversations.map(({session:e})=>e)??[]
,a=i.filter(e=>r.value.has(e))
;return{resource:n,excluded:r,exclude:a,toggle:e=>{let t=new Set(r.value)
;t.delete(e)||t.add(e),r.value=t
},count:i.length-a.length}}
var ct=({verified:e,open:t,held:n})=>[M(e?`preview.verified`:`preview.unverified`),t&&M(`preview.open`),n&&M(`preview.held`)].filter(Boolean).join(`, `)
;function Y({preview:{resource:e,excluded:n,toggle:r}}){let{value:i}=e.data
;if(e.problem.value)return t(R,{problem:e.problem.value});if(!i)return t(`p`,{class:`soft`,children:M(`loading`)});let a=[`preview.include`,`preview.started`,`preview.supplied`,`kind.service`,`preview.unit`,`status`].filter(e=>e!==`preview.unit`||!D.value).map(e=>M(e))
;return t(S,{children:[i.contacts.length>1&&t(`p`,{children:M(`preview.merged`,{count:i.contacts.length})}),i.duplicates?.length>0&&t(O,{kind:`warning`,children:M(`preview.duplicates`)}),i.duplicates?.map(e=>t(`div`,{children:t(it,{id:e})},e)),t(`p`,{class:`soft`,children:M(i.conversations.length?`preview.hint`:`preview.none`)}),i.conversations.length>0&&t(z,{label:M(`preview.title`),columns:a,children:i.conversations.map(e=>{let{session:i,started:a,service:o,unit:s}=e
;return t(`tr`,{"data-session":i,children:[t(`td`,{children:t(`input`,{type:`checkbox`,"aria-label":M(`preview.includeOne`,{time:I(a)}),checked:!n.value.has(i),onChange:()=>r(i)})}),t(`td`,{children:t(B,{session:i,children:I(a)})}),t(`td`,{dir:`auto`,children:e.supplied?.join(`, `)}),t(`td`,{children:E({section:`service`,name:o})}),!D.value&&t(`td`,{children:E({section:`unit`,name:s})}),t(`td`,{children:ct(e)})]},i)})})]})}
async function lt(e){let t={Authorization:`Bearer ${ne.peek()?.token??``}`,"Content-Type":`application/json`}
,n=()=>Promise.reject(M(`export.interrupted`))
,r={method:`POST`,headers:t,body:JSON.stringify(e)}
,i=await fetch(new URL(`v1/admin/access-exports`,ie),r).catch(n)
;if(!i.ok)throw new h(i.status,await i.json().catch(()=>null));x(await i.blob().catch(n),`access-export-${e.contact_id??e.session}.zip`)
}
function ut({subject:e}){let n=J(e)
,r=d(!1)
,{busy:i,error:a,run:s}=g(N)
;return t(S,{children:[t(Y,{preview:n}),n.resource.data.value&&t(S,{children:[t(`label`,{class:`row`,children:[t(`input`,{type:`checkbox`,checked:r.value,onChange:()=>r.value=!r.value}),M(`export.internal`)]}),t(`div`,{class:`row`,children:[t(o,{primary:!0,icon:c,"aria-disabled":i.value,onClick:()=>void s(()=>lt({...e,exclude:n.exclude,internal:r.value})),children:M(`export.go`)}),t(`span`,{class:`soft`,role:`status`,children:i.value&&M(`export.running`)})]}),t(C,{text:a.value})]})]})}
function dt(e){let{conversations:t,events:n,files:r,session:i,contact_id:a,held_conversations:o,residual_period:s}=e
,c=[o>0&&M(`erasure.heldCount`,{count:o}),e.contact_held&&M(`erasure.contactHeld`)]
;return[[`reference`,e.reference],[`status`,M(`erasure.${e.status}`)],[i?`kind.session`:`kind.contact`,i??a],[`certificate.request`,e.request],[`erasure.requested`,`${I(e.requested_at)} · ${j(e.requested_by)}`],[`certificate.issued`,I(e.issued_at)],[`certificate.erased`,M(`certificate.counts`,{conversations:t,events:n,files:r})],[`certificate.held`,c.filter(Boolean).join(`, `)],[`certificate.excluded`,e.excluded_conversations],[`certificate.integrations`,e.integrations.join(`, `)],[`certificate.search`,e.search_pending.join(`, `)],[`certificate.residual`,s&&L(s)]].filter(([,e])=>e)}
function en({signed:e,onClose:n}){let r=function(e){let t=atob((e.split(`.`)[1]??``).replaceAll(`-`,`+`).replaceAll(`_`,`/`))
;return JSON.parse(new TextDecoder().decode(Uint8Array.from(t,e=>e.charCodeAt(0))))}(e.certificate)
;return t(oe,{label:M(`certificate.title`),class:`form-dialog privacy-certificate`,onClose:n,children:t(`form`,{children:[t(`h2`,{children:M(`certificate.title`)}),t(`dl`,{children:dt(r).map(([e,n])=>t(`div`,{children:[t(`dt`,{class:`soft`,children:M(e)}),t(`dd`,{children:n})]},e))}),t(`h3`,{children:M(`certificate.remains`)}),t(`ul`,{class:`admin-words`,children:r.remains.map(e=>t(`li`,{lang:_(e),children:p(e).replace(`in search_pending`,`above`)},e))}),t(`p`,{class:`soft`,children:M(`certificate.proof`)}),t(`div`,{class:`row wrap actions`,children:[t(o,{onClick:n,children:v(`form.close`)}),t(o,{icon:c,onClick:()=>x(JSON.stringify(e,null,2),`erasure-${r.request}.json`),children:M(`certificate.download`)}),t(o,{primary:!0,onClick:()=>print(),children:M(`certificate.print`)})]})]})})}
var tn=async()=>x((await u(`GET /v1/admin/erasure-key`,{})).pem,`erasure-key.pem`)
;function nn(){let e=d([])
,n=e.value.at(-1)??``
,r=b(()=>u(`GET /v1/admin/erasures`,{query:{cursor:n}}),n)
,{erasures:i,cursor:a}=r.data.value??{}
;F(r,i?.some(({status:e})=>e!==`complete`)??!1);
let{error:s,run:l}=g(N)
,f=d(null)
,p=async e=>{f.value=await u(`GET /v1/admin/erasures/{erasure}/certificate`,{path:{erasure:e}})
}
,m=[M(`reference`),M(`subject`),M(`erasure.requested`),M(`status`),M(`erasure.certificate`)]
;return t(S,{children:[t(`div`,{class:`row privacy-heading`,children:[t(`h2`,{class:`grow`,children:M(`erasure.requests`)}),t(o,{small:!0,icon:c,onClick:()=>void l(tn),children:M(`erasure.key`)})]}),f.value&&t(en,{signed:f.value,onClose:()=>f.value=null}),t(R,{problem:r.problem.value}),t(C,{text:s.value}),i?.length===0&&t(`p`,{class:`soft`,children:M(`erasure.none`)}),!!i?.length&&t(z,{label:M(`erasure.requests`),columns:m,children:i.map(e=>t(`tr`,{children:[t(`td`,{dir:`auto`,children:e.reference}),t(`td`,{children:t(V,{of:e})}),t(`td`,{children:[I(e.requested_at),t(`p`,{class:`soft small-text`,children:j(e.requested_by)})]}),t(`td`,{children:t(rn,{erasure:e})}),t(`td`,{children:e.certificates>0&&t(o,{small:!0,onClick:()=>void l(()=>p(e.id)),children:M(`erasure.certificate`)})})]},e.id))}),(n||a)&&t(`div`,{class:`row`,children:[t(o,{small:!0,disabled:!n,onClick:()=>e.value=e.value.slice(0,-1),children:M(`erasure.newer`)}),t(o,{small:!0,disabled:!a,onClick:()=>e.value=[...e.value,a??``],children:M(`erasure.older`)})]})]})}
function rn({erasure:{status:e,erased:n,conversations:r,held:i,contact_held:a,last_error:o}}){let s=[M(`erasure.progress`,{erased:n,count:r}),i>0&&M(`erasure.heldCount`,{count:i}),a&&M(`erasure.contactHeld`)]
;return t(S,{children:[t(`b`,{role:`status`,children:M(`erasure.${e}`)}),t(`p`,{class:`soft small-text`,children:s.filter(Boolean).join(`, `)}),o&&t(`p`,{class:`error-line small-text`,children:M(`erasure.retrying`,{error:o})})]})}
function an({subject:e,onAccepted:n}){let r=J(e)
,i=d(!1)
,{value:a}=r.resource.data
,s=a?.contact_held||a?.conversations.some(({held:e})=>e)
;return t(S,{children:[t(Y,{preview:r}),s&&t(O,{kind:`warning`,children:M(`erasure.held`)}),a&&t(`div`,{children:t(o,{primary:!0,disabled:r.count===0&&`session`in e,onClick:()=>i.value=!0,children:M(`erasure.start`)})}),i.value&&t(on,{subject:e,preview:r,onAccepted:n,onClose:()=>i.value=!1})]})}
function on({subject:e,preview:{resource:r,exclude:i,count:a},onAccepted:o,onClose:s}){let[c,l]=[d(``),d(``)]
,{busy:f,error:p,run:m}=g(N)
,_=P(c.value,a)
,v=async()=>{let t={...e,exclude:i,reference:c.value.trim(),confirmed_count:a}
;await u(`POST /v1/admin/erasures`,{header:_,body:t,timeoutMs:6e4}).catch(e=>{throw e instanceof h&&e.code===`erasure_changed`&&r.load(),e}),o()
}
;return t(w,{title:M(`erasure.confirm`),action:M(`erasure.go`),disabled:f.value||l.value.trim()!==String(a),error:p.value,onSubmit:()=>void m(v),onClose:s,children:[t(`p`,{children:M(`session`in e?`erasure.conversations`:`erasure.contact`,{count:a})}),`session`in e&&t(`p`,{children:M(`erasure.oneSubject`)}),t(H,{value:c.value,onInput:e=>c.value=e}),t(n,{label:M(`erasure.type`,{count:String(a)}),inputMode:`numeric`,autocomplete:`off`,onInput:({currentTarget:e})=>l.value=e.value})]})}
var X=[...U,`service`]
,Z=200
;function sn({subject:e,onPlaced:n}){let r=d(``)
,{busy:i,error:a,run:s}=g(N)
,c=P(r.value)
,l=async()=>{let t={...e,reference:r.value.trim()}
;n((await u(`POST /v1/admin/holds`,{header:c,body:t})).already_erasing)
}
;return t(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),s(l)
},children:[t(`div`,{class:`admin-toolbar`,children:[t(`div`,{class:`grow`,children:t(H,{value:r.value,onInput:e=>r.value=e})}),t(o,{type:`submit`,primary:!0,disabled:i.value,children:M(`holds.place`)})]}),t(C,{text:a.value})]})}
function cn({hold:{id:e,reference:n},onClose:i}){let{busy:a,error:o,run:s}=g(N)
,c=async()=>{await u(`DELETE /v1/admin/holds/{hold}`,{path:{hold:e}}).catch(e=>{if(!(e instanceof h&&e.status===404))throw e}),i()
}
;return t(w,{title:M(`holds.releaseTitle`,{reference:r(n)}),action:M(`holds.releaseGo`),disabled:a.value,error:o.value,onSubmit:()=>void s(c),onClose:i,children:t(`p`,{children:M(`holds.releaseHint`)})})}
function ln({started_at:e,finished_at:t,conversations:n,contacts:r,agent_days:i,held:a}){return`${M(t?`retention.finished`:`retention.running`,{time:I(t??e)})} ${M(`retention.counts`,{conversations:n,contacts:r,agent_days:i,held:a})}`}
function un({rules:e}){return e.length===0?t(`p`,{children:M(`retention.none`)}):t(z,{label:M(`retention.title`),columns:[M(`retention.data`),M(`retention.keep`),M(`retention.pending`)],children:e.map(({kind:e,service:n=``,keep:r,pending:i})=>t(`tr`,{children:[t(`td`,{children:M(`retention.${e}`,{service:E({section:`service`,name:n})})}),t(`td`,{children:r?L(r):M(`retention.forever`)}),t(`td`,{children:i&&t(`b`,{children:M(`retention.from`,{keep:L(i.keep),time:I(i.effective_at)})})})]},`${e} ${n}`))})}
function dn({now:e,onConfirm:r}){return t(`form`,{class:`privacy-form`,onSubmit:e=>{e.preventDefault(),r(String(new FormData(e.currentTarget).get(`date`)))
},children:[t(O,{kind:`warning`,children:M(`retention.paused`,{time:I(e)})}),t(`div`,{class:`admin-toolbar`,children:[t(n,{label:M(`retention.today`),name:`date`,type:`date`,required:!0}),t(o,{type:`submit`,primary:!0,children:M(`retention.confirm`)})]})]})}
var Q={erasure:function(){let e=W(U)
,n=d(0)
;return t(S,{children:[t(`h2`,{children:M(`erasure.title`)}),t(`p`,{class:`soft`,children:M(`erasure.intro`)}),t(q,{kinds:U}),e&&t(an,{subject:e,onAccepted:()=>{n.value+=1,G()
}},JSON.stringify(e)),t(nn,{},n.value)]})},export:function(){let e=W(U)
;return t(S,{children:[t(`h2`,{children:M(`export.title`)}),t(`p`,{class:`soft`,children:M(`export.intro`)}),t(q,{kinds:U}),e&&t(ut,{subject:e},JSON.stringify(e))]})},holds:function(){let e=W(X)
,r=b(()=>u(`GET /v1/admin/holds`,{}),``)
,i=d([])
,a=d(null)
,s=e=>{i.value=e,G(),r.load()
}
,c=r.data.value?.holds
,l=d(``)
,f=l.value.trim().toLowerCase()
,p=(c??[]).filter(e=>[e.reference,e.session,e.contact_id,e.service].some(e=>e?.toLowerCase().includes(f)))
;return t(S,{children:[t(`h2`,{children:M(`holds.title`)}),t(`p`,{class:`soft`,children:M(`holds.intro`)}),t(q,{kinds:X}),e&&t(sn,{subject:e,onPlaced:s},JSON.stringify(e)),i.value.length>0&&t(O,{kind:`error`,children:M(`holds.tooLate`,{ids:i.value.join(`, `)})}),t(`h2`,{class:`privacy-heading`,children:M(`holds.active`)}),t(R,{problem:r.problem.value}),c?.length===0&&t(`p`,{class:`soft`,children:M(`holds.none`)}),c&&(c.length>Z||l.value)&&t(n,{type:`search`,label:M(`holds.filter`),hint:M(`holds.shown`,{shown:Math.min(p.length,Z),total:c.length}),value:l.value,onInput:({currentTarget:e})=>l.value=e.value}),p.length>0&&t(z,{label:M(`holds.active`),columns:[M(`reference`),M(`subject`),M(`holds.placed`),M(`holds.action`)],children:p.slice(0,Z).map(e=>t(`tr`,{children:[t(`td`,{dir:`auto`,children:e.reference}),t(`td`,{children:t(V,{of:e})}),t(`td`,{children:[I(e.placed_at),t(`p`,{class:`soft small-text`,children:j(e.placed_by)})]}),t(`td`,{children:t(o,{small:!0,onClick:()=>a.value=e,children:M(`holds.release`)})})]},e.id))}),a.value&&t(cn,{hold:a.value,onClose:()=>{a.value=null,r.load()
}})]})},retention:function(){let e=b(()=>u(`GET /v1/admin/retention`,{}),``)
,{value:n}=e.data
,r=!!n&&!n.paused&&(n.pass_requested||!!n.pass&&!n.pass.finished_at)
;F(e,r);
let{error:i,run:a}=g(N)
,s=t=>void a(()=>t().then(()=>e.load()))
;return t(S,{children:[t(`h2`,{children:M(`retention.title`)}),t(`p`,{class:`soft`,children:[M(`retention.intro`),` `,t(ue,{to:{section:`privacy`},children:T(`retention.review`)})]}),t(R,{problem:e.problem.value}),n?.paused&&t(dn,{now:n.now,onConfirm:e=>s(()=>u(`POST /v1/admin/retention/confirm-date`,{body:{date:e}}))}),n&&t(un,{rules:n.rules}),n&&t(S,{children:[t(`div`,{class:`row privacy-heading`,children:[t(`h2`,{class:`grow`,children:M(`retention.pass`)}),t(o,{small:!0,disabled:r||n.paused||!n.rules.some(({keep:e})=>e),onClick:()=>s(()=>u(`POST /v1/admin/retention/passes`,{})),children:M(`retention.run`)})]}),t(`p`,{role:`status`,children:n.pass?ln(n.pass):M(`retention.noPass`)})]}),t(C,{text:i.value})]})}}
,$=Object.keys(Q)
;function er(){let n=$.find(t=>t===e.value.tab)??`erasure`
,r=Q[n]
;return t(le,{title:T(`page.privacy`),class:`privacy`,children:[t(`fieldset`,{class:`switch`,children:[t(`legend`,{class:`unseen`,children:M(`tab.label`)}),$.map(e=>t(`label`,{children:[t(`input`,{type:`radio`,name:`privacy-tab`,checked:e===n,onChange:()=>a({tab:e},{step:!0})}),M(`tab.${e}`)]},e))]}),t(r,{})]})}
export{er as default};