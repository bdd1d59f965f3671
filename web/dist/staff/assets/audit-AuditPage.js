import{C as e,En as t,Et as n,Hr as r,Jn as w,S,Tt as o,Vr as s,Wr as c,_t as l,ci as u,d,er as f,ft as p,gr as m,ii as h,mt as g,pt as _,qr as v,ri as y,vr as b,wr as x}from"./shared.js";import{F,L,i,ut as T}from"./words.js";import{t as E}from"./Link.js";import{t as D}from"./Notice.js";import{t as O}from"./Sheet.js";import{i as k}from"./Versions.js";var A=r({"filter.label":`Filters`,"filter.from":`From`,"filter.to":`Until`,"filter.go":`Search`,"filter.clear":`Clear filters`,"filter.order":`The last day must not be before the first.`,time:`Time`,actor:`Who`,action:`Action`,"action.all":`All actions`,object:`Object`,"object.hint":`ID or name`,outcome:`Outcome`,origin:`Origin`,"outcome.requested":`Requested`,"outcome.done":`Done`,"outcome.rejected":`Rejected`,"outcome.unknown":`Unknown`,entries:`Audit entries`,maybeLost:`Number unknown`,lost:`Entries lost: {number}`,loading:`Loading…`,none:`No entry matches.`,noneYet:`No entry matches so far. Older entries have not been searched yet.`,shown:`Entries shown: {number}`,more:`Show older entries`,export:`Export CSV`},{de:()=>s(()=>import(`./audit-de.js`),[],import.meta.url)})
,j={sign_in:`Signed in`,sign_out:`Signed out`,config_change:`Changed the configuration`,view_change:`Changed a shared view`,responses_change:`Changed the standard responses`,response_file_add:`Added a file for responses`,response_import:`Imported standard responses`,account_change:`Changed an account or key`,account_link:`Requested an invitation or reset link`,second_factor_change:`Changed two-step verification`,password_change:`Changed their password`,identity_change:`Changed a single sign-on link`,agent_sign_out:`Signed an agent out everywhere`,agent_state:`Changed an agent's availability`,customer_block:`Blocked a customer`,customer_unblock:`Unblocked a customer`,email_release:`Released an email from spam`,record_amend:`Added a note or tag to an archived conversation`,record_merge:`Merged two conversations`,record_reopen:`Reopened a conversation`,action_run:`Ran an action`,action_approve:`Approved an action`,action_decline:`Declined an action`,action_resolve:`Recorded an action's outcome`,follow_up_reply:`Replied to a follow-up`,follow_up_dismiss:`Dismissed a follow-up`,record_export:`Exported a list of conversations`,statistics_export:`Exported report data`,statistics_rebuild:`Rebuilt the reports`,audit_export:`Exported the audit log`,access_export:`Exported a person's data`,records_export:`Exported an archive`,records_import:`Imported an archive`,records_compare:`Compared an archive`,rules_backtest:`Tested rules on past conversations`,hold_place:`Placed a legal hold`,hold_release:`Released a legal hold`,message_redact:`Redacted a message`,erasure_preview:`Previewed an erasure`,erasure_request:`Requested an erasure`,erasure_certify:`Certified an erasure`,erasure_export:`Exported the erasures`,erasure_replay:`Repeated earlier erasures`,retention_start:`Started to delete expired data`,retention_pass:`Deleted expired data`,retention_confirm_date:`Confirmed the server's date`,cluster_change:`Changed the cluster`,store_verify:`Verified the store`,store_repair:`Repaired the store`,backup_pause:`Started or ended a backup`,backup_record:`Recorded a backup`,repair_record:`Recorded a repair`,encryption_keys_list:`Listed the encryption keys`,encryption_key_add:`Added an encryption key`,encryption_key_remove:`Removed an encryption key`,keys_rotate:`Rotated the signing keys`,drill:`Ran a failover drill`,transcript_read:`Read a transcript`,history_read:`Read a customer's history`,file_read:`Opened a file`,file_delete:`Deleted a file`,record_read:`Opened a conversation`,events_read:`Read a conversation's messages`,record_changes_read:`Listed changed conversations`,record_list:`Listed conversations`,record_search:`Searched conversations`,item_search:`Searched contacts' notes and items`,waits_read:`Listed waiting times`,contact_search:`Searched contacts`,contact_read:`Opened a contact`,contact_create:`Created a contact`,contact_edit:`Edited a contact`,contact_identify:`Linked a conversation to a contact`,contact_merge:`Merged contacts`,contact_split:`Split a contact`,contact_note:`Added a note to a contact`,contact_note_delete:`Deleted a contact's note`,contact_item:`Added an item to a contact`,contact_tags:`Changed a contact's tags`,contact_import:`Imported contacts`,contact_import_preview:`Previewed an import of contacts`,join:`Joined a conversation`,invite:`Invited someone to a conversation`,webhook_replay:`Resent webhook events`,integration_test:`Tested an integration`,admin_request:`Requested admin access`,gap:`Entries were lost`}
,M=r(j,{de:()=>s(()=>import(`./audit-actions-de.js`),[],import.meta.url)})
,N=Object.keys(j)
;function P(e){if(L.value)return e;let t=N.find(t=>t===e)
;return t?M(t):x(e)}
var a=e=>L.value?e:k(e).replace(/\b([a-z_]+):([^\s,]+)/g,(e,t,n)=>F(t)[`x-kind`]?i({section:t,name:n}):e).replace(/\b[\da-f]{8}(?:-[\da-f]{4}){4}([\da-f]{8})\b/g,`…$1`)
,I=[`time`,`actor`,`action`,`object`,`outcome`,`origin`]
;function C({entries:e}){let n=new Intl.DateTimeFormat(c.value,{dateStyle:`medium`,timeStyle:`medium`})
;return t(`section`,{class:`audit-entries`,tabIndex:0,"aria-label":A(`entries`),children:t(`table`,{class:`admin-table`,children:[t(`thead`,{children:t(`tr`,{children:I.map(e=>t(`th`,{scope:`col`,children:A(e)},e))})}),t(`tbody`,{children:e.map((e,r)=>t(`tr`,{children:[t(`td`,{children:t(`time`,{dateTime:e.at,children:n.format(new Date(e.at))})}),t(`td`,{children:t(R,{entry:e,by:`actor`})}),t(`td`,{children:t(R,{entry:e,by:`action`})}),t(`td`,{class:`audit-object`,children:[t(R,{entry:e,by:`object`}),e.detail&&t(`p`,{class:`soft small-text`,children:t(`bdi`,{children:a(e.detail)})})]}),t(`td`,{children:t(z,{entry:e})}),t(`td`,{class:`soft small-text`,title:e.request_id,children:[e.address,e.node].filter(Boolean).join(` · `)})]},r))})]})})}
function R({entry:n,by:r}){let w=n[r]
;return w?t(E,{to:{...e.value,[r]:w},children:t(`bdi`,{children:r===`action`?P(w):a(w)})}):null}
function z({entry:{action:e,outcome:n,count:r}}){return e===`gap`?t(`span`,{class:`audit-outcome unknown`,children:r?A(`lost`,{number:r}):A(`maybeLost`)}):t(`span`,{class:`audit-outcome ${n}`,children:[A(`outcome.${n}`),r>1&&` × ${r}`]})}
var B=[`from`,`to`,`actor`,`action`,`object`]
,V=100
,H=20
;function U(e,t){let n=new Date(`${e}T00:00`)
;return n.setDate(n.getDate()+t),Number.isNaN(n.getTime())?e:n.toISOString()}
async function W(e,t){let n={entries:[],cursor:t??null}
;for(let t=0
;t<H;t+=1){let t={limit:V-n.entries.length,...n.cursor&&{cursor:n.cursor}}
,r=await w(`GET /v1/admin/audit`,{query:{...e,...t}})
;if(n.entries.push(...r.entries),n.cursor=r.cursor,!r.cursor||n.entries.length>=V)break}return n}
async function G(e){let t=1.5.toLocaleString().includes(`,`)?`semicolon`:`comma`
,n=new URL(`v1/admin/audit?${new URLSearchParams({...e,format:`csv`,bom:`true`,separator:t})}`,m)
,r=()=>Promise.reject(new b(0))
,w=await fetch(n,{headers:{Authorization:`Bearer ${f.peek()?.token??``}`}}).catch(r)
;if(!w.ok)throw new b(w.status,await w.json().catch(()=>null));return w.blob().catch(r)}
function K(e){return e.code===`malformed_query`&&l(e.detail??``)||g(e)}
function q(){let n=function(e){let t=Object.fromEntries(B.flatMap(t=>e[t]?[[t,e[t]]]:[]))
;return t.from&&=U(t.from,0),t.to&&=U(t.to,1),t}(e.value)
,r=JSON.stringify(n)
,w=v(0)
,S=p(K)
;return t(O,{title:T(`page.audit`),class:`audit`,actions:t(o,{disabled:S.busy.value,onClick:()=>void S.run(async()=>d(await G(n),`audit.csv`)),children:A(`export`)}),children:[t(J,{isFiltered:Object.keys(n).length>0,onSearch:()=>w.value+=1}),S.error.value&&t(D,{kind:`error`,children:S.error.value}),t(Y,{query:n},`${w.value}${r}`)]})}
function J({isFiltered:r,onSearch:w}){let s=v(!1)
,c=e=>{let t=Object.fromEntries(B.map(t=>[t,String(e.get(t)??``).trim()]))
,{from:n,to:r}=t
;s.value=!!n&&!!r&&r<n,s.value||(S(t,{step:!0}),w())
}
,l=t=>({name:t,defaultValue:e.value[t]??``,autocomplete:`off`,spellcheck:!1})
,d=y(null)
,{action:f=``}=e.value
;h(()=>{d.current?.reset();
let e=d.current?.querySelector(`select`)
;e&&(e.value=f)
},[e.value]);
let p=[...new Set([...N,f])].filter(Boolean).map(e=>({value:e,label:P(e)}))
;return p.sort((e,t)=>e.label.localeCompare(t.label)),t(u,{children:[t(`form`,{ref:d,class:`admin-toolbar`,"aria-label":A(`filter.label`),onSubmit:e=>{e.preventDefault(),c(new FormData(e.currentTarget))
},children:[t(n,{label:A(`filter.from`),type:`date`,min:`1970-01-02`,...l(`from`)}),t(n,{label:A(`filter.to`),type:`date`,min:`1970-01-02`,...l(`to`)}),t(n,{label:A(`actor`),...l(`actor`)}),t(n,{label:A(`action`),name:`action`,emptyLabel:A(`action.all`),choices:p}),t(n,{label:A(`object`),hint:A(`object.hint`),...l(`object`)}),t(o,{type:`submit`,primary:!0,children:A(`filter.go`)}),r&&t(E,{class:`button`,to:{page:`audit`},children:A(`filter.clear`)})]}),s.value&&t(D,{kind:`error`,children:A(`filter.order`)})]})}
function Y({query:e}){let n=_(()=>W(e),``)
,r=v([])
,w=p(K)
,S=n.data.value?[n.data.value,...r.value]:[]
,s=function(e){if(L.value)return e;let t=new Map
;return e.filter(({node:e,request_id:n,actor:r,action:w,object:S,outcome:o})=>{let s=JSON.stringify([e,n,r,w,S])
,c=t.get(s)??0
;return t.set(s,o===`requested`?Math.max(0,c-1):c+1),o!==`requested`||c===0})}(S.flatMap(e=>e.entries))
,c=S.at(-1)?.cursor
;if(n.problem.value)return t(D,{kind:`error`,children:K(n.problem.value.details)});let l=A(S.length===0?`loading`:c?`noneYet`:`none`)
;return t(u,{children:[s.length>0&&t(C,{entries:s}),w.error.value&&t(D,{kind:`error`,children:w.error.value}),t(`div`,{class:`row audit-end`,children:[c&&t(o,{onClick:()=>void(t=>w.run(async()=>r.value=[...r.value,await W(e,t)]))(c),children:A(`more`)}),t(`p`,{class:`soft`,role:`status`,children:w.busy.value?A(`loading`):s.length>0?A(`shown`,{number:s.length}):l})]})]})}
export{q as default};