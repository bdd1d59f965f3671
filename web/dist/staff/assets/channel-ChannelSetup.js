const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./service-ServicePage.js`,`./shared.js`,`./shared.css`,`./Fields.js`,`./words.js`,`./Prose.js`,`./Link.js`,`./Fold.js`,`./Fields.css`,`./EntryForm.js`,`./Loaded.js`,`./Notice.js`,`./NewEntry.js`,`./name.js`,`./catalog.js`,`./edit.js`,`./templates.js`,`./Preview.js`,`./Copy.js`,`./Preview.css`]))=>i.map(i=>d[i])
;import{C as e,Cn as t,En as n,Et as r,Ft as i,Jn as a,Rt as o,S as s,Tt as c,Vr as l,ai as u,ci as d,ft as f,k as p,pt as m,qr as h,ri as g,si as _,vt as v,wr as y}from"./shared.js";import{a as b,t as ee}from"./Link.js";import{t as x}from"./Notice.js";import{n as S,r as C,t as w}from"./EntryForm.js";import{L as T,N as te,Q as ne,S as re,W as E,Y as D,Z as O,_ as k,a as A,b as j,ct as ie,g as ae,ot as M,r as N,rt as oe,t as P}from"./words.js";import{t as F}from"./Fold.js";import{n as I,r as L}from"./providers.js";import{n as R}from"./Copy.js";import{n as z,t as B}from"./Advice.js";import{i as V}from"./catalog.js";import{t as H}from"./Loaded.js";import{c as U,l as W}from"./Fields.js";var G=[`gmail`,`microsoft`,`other`]
,K=[`oauth_token_url`,`oauth_client_id`,`oauth_client_secret`,`oauth_scope`]
,q=[`smtp`,`from`,`username`,`password`,`connections`,...K]
,se=/^https:\/\/login\.microsoftonline\.com\/([^/]*)\/oauth2\/v2\.0\/token$/
,J={gmail:{values:{imap:`imaps://imap.gmail.com`,smtp:`smtp://smtp.gmail.com:587?tls=required`,authentication_server:`mx.google.com`},asks:[`from`,`password`]},microsoft:{values:{imap:`imaps://outlook.office365.com`,smtp:`smtp://smtp.office365.com:587?tls=required`,microsoft_authentication:!0,connections:1},asks:[`from`,`oauth_client_id`,`oauth_client_secret`]},other:{values:{},asks:[`imap`,`smtp`,`from`,`username`,`password`,`authentication_server`]}}
;function Y({label:e,help:t,children:r}){let i=u()
,a={id:i,"aria-describedby":`${i}-notes`}
;return n(`div`,{class:`admin-field`,children:[n(`div`,{class:`name`,children:n(`label`,{for:i,children:e})}),n(`div`,{children:[n(`div`,{class:`control`,children:r(a)}),n(`div`,{id:`${i}-notes`,class:`admin-notes`,children:n(`p`,{class:`soft`,children:t})})]})]})}
function ce({stored:e,values:t,keys:r}){let i=b()
,a=e=>Object.keys(e).every(n=>[`smtp`,`connections`].includes(n)||e[n]===t[n])
,o=G.find(e=>a(J[e].values))??`other`
,s=(n=`other`)=>{let r=[...Object.keys(J[o].values),...K,`oauth_refresh_token`,`password`,`authentication_server`,`microsoft_authentication`]
;i.put(e,{...r.reduce((e,t)=>M(e,t,void 0),t),...J[n].values})
}
,c=n=>i.put(e,M(t,`oauth_token_url`,n?`https://login.microsoftonline.com/${n}/oauth2/v2.0/token`:void 0))
,{asks:l}=J[o]
,u=e.base?[]:[...J.other.asks,`microsoft_authentication`]
,f=n=>S(i,e).errors.some(e=>e.key===n)||n in t&&!(n in J[o].values)
,p=r.filter(e=>!l.includes(e)&&(!u.includes(e)||f(e)))
;return n(d,{children:[n(`div`,{class:`admin-fields`,children:[n(Y,{label:L(`mailbox.provider`),help:L(`mailbox.${o}.help`),children:e=>n(`select`,{...e,class:`field`,value:o,onChange:({currentTarget:e})=>s(G[e.selectedIndex]),children:G.map(e=>n(`option`,{value:e,children:L(`mailbox.${e}`)},e))})}),o===`microsoft`&&n(Y,{label:L(`mailbox.tenant`),help:L(`mailbox.tenant.help`),children:e=>n(`input`,{...e,class:`field`,autocomplete:`off`,value:se.exec(String(t.oauth_token_url))?.[1]??``,onInput:({currentTarget:e})=>c(e.value.replace(/[^\w.-]/g,``))})})]}),n(w,{stored:e,only:l}),!e.base&&j(`mail`)===0&&n(le,{version:e.version,values:t}),e.base&&j(`mail`)>0&&n(ue,{base:e.base,password:t.password}),n(w,{stored:e,only:p})]})}
function le({version:e,values:t}){let r=b()
,i={section:`mail`,name:``,version:e}
,a=t.oauth_refresh_token?void 0:q.reduce((e,n)=>M(e,n,t[n]),{})
,o=h(a!==void 0&&oe(r.find(i)?.values,a))
;_(()=>{o.value&&r.put(i,a)
},[JSON.stringify(a)]);
let s=e=>{o.value=e,r.put(i,e?a:void 0)
}
;return a?n(`div`,{class:`admin-fields`,children:n(Y,{label:L(`mailbox.share`),help:L(`mailbox.share.help`),children:e=>n(`input`,{...e,type:`checkbox`,class:`toggle`,checked:o.value,onChange:({currentTarget:e})=>s(e.checked)})})}):null}
function ue({base:e,password:t}){let r=b()
,i=m(()=>te({section:`mail`,name:``}),`mail`).data.value
,a=!!(i?.base?.password&&[`from`,`username`].every(t=>i.base?.[t]===e[t]))&&!!t&&t!==e.password
,o=h(!0)
,s=g(!1)
;return _(()=>{let e=a&&o.value
;i&&(e||s.current)&&r.put(i,M(r.find(i)?.values??i.base,`password`,e?t:i.base?.password)),s.current=e
},[a,o.value,t]),a?n(`div`,{class:`admin-fields`,children:n(Y,{label:L(`mailbox.samePassword`),help:L(`mailbox.samePassword.help`),children:e=>n(`input`,{...e,type:`checkbox`,class:`toggle`,checked:o.value,onChange:()=>o.value=!o.value})})}):null}
var de=[`api_url`,`media_hosts`,`paid`,`upstream`,`share`,`template`]
;function et({stored:e,values:t,provider:r}){let i=b().find({section:`messaging`,name:``})
,a=b().find({section:`service`,name:String(t.service)})
,o=e=>e!==`kind`&&(r!==`email`||e in t||!de.includes(e))
,s=E(re(`channel`),t).map(({name:e})=>e)
;return n(d,{children:[r&&n(F,{title:`${P(r)}: ${L(`guide`)}`,reveal:!e.base,children:n(`ol`,{class:`channel-guide`,children:L(`${r}.guide`).split(`
`).map(e=>n(`li`,{children:e},e))})}),i&&!i.base&&n(w,{stored:i,only:[`public_url`]}),r===`email`&&!T.value?n(ce,{stored:e,values:t,keys:s.filter(o)}):n(w,{stored:e,only:T.value?void 0:s.filter(o)}),a&&!a.base&&n(d,{children:[n(`h2`,{children:L(`service.new`,{name:N(a)})}),n(`p`,{class:`soft`,children:L(`service.about`)}),n(w,{stored:a,only:[`queue`,`hours`,`flow`]})]})]})}
var tt={whatsapp:`meta`,messenger:`meta`,instagram:`meta`,telegram:`telegram`}
,X=(e,t=!1)=>a(`POST /v1/admin/channels/{name}/check`,{path:{name:e},body:{register:t},timeoutMs:ae})
;function Z({state:e,children:r}){let a={passed:i,failed:t,pending:o}[e]
;return n(`div`,{class:`channel-check is-${e}`,children:[n(a,{}),n(`div`,{children:[n(`span`,{class:`unseen`,children:[L(e),` `]}),r]})]})}
function nt({name:e,provider:t,onEdit:r}){let{data:i,problem:a}=m(()=>X(e),`${e} ${k.value}`)
,{busy:o,error:s,run:l}=f(A)
,[u,d]=[i.value,t&&tt[t]]
,p=o.value||!u&&!a.value
,h=t=>({"aria-disabled":p,onClick:()=>p||l(async()=>i.value=await X(e,t))})
;return n(`div`,{class:`channel-columns`,children:[n(`div`,{children:[n(`h2`,{children:L(`check`)}),n(`div`,{class:`admin-rows`,role:`status`,children:[u?.findings.map(({text:e,fix:t})=>n(Z,{state:t?`failed`:`passed`,children:[n(B,{text:e}),t&&n(`p`,{class:`soft`,children:n(B,{text:t})})]},e)),p&&n(Z,{state:`pending`,children:L(`checking`)})]}),n(v,{text:s.value||(!u&&a.value?A(a.value.details):``)}),n(`div`,{class:`row wrap`,children:[n(c,{...h(!1),children:L(`check.again`)}),u?.usable===!1&&n(c,{onClick:r,children:L(`check.edit`)})]})]}),u?.webhook&&n(`div`,{children:[n(`h2`,{children:L(`webhook`)}),d&&n(`div`,{class:`admin-rows`,children:[n(c,{...h(!0),children:L(`register`)}),n(`p`,{class:`soft`,children:L(`register.${d}`)})]}),d!==`telegram`&&n(rt,{...u.webhook})]})]})}
function rt({url:e,verify_token:t,fields:r,instructions:i}){let a=[[L(`webhook.url`),e],[L(`webhook.token`),t],[L(`webhook.fields`),r.join(`, `)]]
;return n(d,{children:[n(`p`,{children:n(B,{text:i})}),a.map(([e,t])=>t&&n(`div`,{class:`labelled`,children:[n(`span`,{class:`soft`,children:e}),n(R,{text:t,label:e})]},e))]})}
var it=z(()=>l(()=>import(`./service-ServicePage.js`),__vite__mapDeps([0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17,18,19]),import.meta.url))
,at=[`queue`,`hours`,`greeting`,`reply_target`,`answer_bot`,`flow`]
;function Q({channel:e,name:t}){let r={section:`service`,name:t}
,i=b().find(r)
,a=V(`channel`)?.(`channel`).filter(n=>n.name!==e&&n.values.service===t)??[]
;return n(H,{resource:C(r),children:e=>n(d,{children:[n(`p`,{class:`soft`,children:[L(`service.belongs`,{name:N(i??e)}),` `,a.length>0&&L(`service.shared`,{channels:a.map(({title:e})=>e).join(`, `)}),` `,n(ee,{to:r,children:L(`service.open`)})]}),n(it,{stored:e,values:i?.values??e.base??{},only:at})]})})}
var $=30
;function ot(e){let t=m(()=>X(e.stored.name),e.stored.name)
,r=h(``)
;return n(H,{resource:t,children:({usable:t,findings:i,templates:a})=>{if(!t)return n(x,{kind:`error`,children:n(B,{text:i[0]?.text??``})});let o=a.filter(({name:e,text:t})=>p(`${e} ${y(e)} ${t}`).includes(p(r.value)))
;return n(d,{children:[n(`p`,{children:L(a.length>0?`templates.help`:`templates.none`)}),a.length>$&&n(`div`,{class:`row wrap admin-search`,children:[n(U,{label:L(`templates.search`),onSearch:e=>r.value=e}),n(`span`,{class:`soft`,role:`status`,children:L(`templates.shown`,{shown:Math.min($,o.length),count:a.length})})]}),o.slice(0,$).map(t=>n(st,{...e,template:t},t.key))]})}})}
function st({stored:e,values:t,template:i}){let a=b()
,{name:o,language:s,text:c,parameters:l,header:u}=i
,d=e=>Object.entries(D(e?.template)).find(([e,t])=>(O(t,`name`)??e)===o&&(O(t,`language`)??`en`)===s)
,[f,p]=[d(t),d(e.base)]
,m=(n,r)=>{let i=M(t.template,n,r)
;a.put(e,M(t,`template`,ne(i)?void 0:i))
}
,h=()=>{let e=p?.[0]??i.key
;for(let n=2
;O(t.template,e);n+=1)e=`${i.key}-${n}`;
m(e,p?.[1]??{name:o,language:s,text:c,...l.length>0&&{parameters:l},...u&&{header:u}})
}
;return n(`div`,{class:`channel-template`,children:[n(W,{checked:f!==void 0,onToggle:()=>f?m(f[0],void 0):h(),children:[n(`b`,{children:y(o)}),` (`,s.replace(`_`,`-`),`)`]}),n(`p`,{class:`soft`,dir:`auto`,children:c.replace(/\{\{(\d+)\}\}/g,(e,t)=>L(`templates.value`,{number:t}))}),f&&u&&n(r,{label:L(`templates.header`),type:`url`,value:String(O(f[1],`header_url`)??``),onInput:({currentTarget:e})=>m(f[0],M(f[1],`header_url`,e.value||void 0))})]})}
var ct=1e3
,lt=600
;function ut(e){let t=h(0)
;return n(d,{children:[n(dt,{...e},t.value),n(c,{onClick:()=>t.value+=1,children:L(`test.again`)})]})}
function dt({name:e,isEmail:t}){let r=g({})
,i=h(0)
,o=m(async()=>{let t=await a(`POST /v1/admin/channels/{name}/test`,{path:{name:e},body:r.current})
;return r.current={phrase:t.phrase,since:t.since},i.value+=1,t},e)
,s=i.value>lt
,c=!!o.data.value?.problem&&!o.problem.value&&!s
;return _(()=>c?ie(o,ct):void 0,[c]),n(H,{resource:o,children:e=>n(d,{children:[n(`h2`,{children:L(t?`test.email`:`test.send`)}),n(`div`,{class:`channel-phrase`,children:n(R,{text:e.phrase,label:L(`step.test`)})}),n(`p`,{class:`soft`,children:L(`test.help`)}),n(en,{isEmail:t,...e,failed:e.failed||s})]})})}
function en({session:e,sent:t,delivered:r,failed:i,problem:a,isEmail:o}){let s=n(`p`,{class:`soft`,children:[n(B,{text:a?.fix??``}),` `,o&&!e&&L(`test.emailHint`)]})
;return n(d,{children:[n(`div`,{class:`admin-rows`,role:`status`,children:[e&&n(Z,{state:`passed`,children:L(`test.received`)}),t&&n(Z,{state:`passed`,children:L(`test.sent`)}),r&&n(Z,{state:`passed`,children:L(`test.delivered`)}),a&&!i&&n(Z,{state:`pending`,children:L(t?`test.delivering`:e?`test.sending`:`test.waiting`)}),a&&i&&n(Z,{state:`failed`,children:[n(B,{text:a.text}),s]}),!a&&n(x,{children:[n(`b`,{children:L(`test.passed`)}),` `,!r&&L(`test.noReceipts`)]})]}),a&&!i&&n(`details`,{children:[n(`summary`,{children:L(`test.stuck`)}),s]})]})}
var tn=[`account`,`connect`,`templates`,`test`,`service`]
;function nn({stored:t,values:r,status:i}){let a=b().find(t)!==void 0
,o=g(null)
,[l,u]=[I(r.kind),!t.base]
,f=tn.filter(e=>e!==`templates`||l===`whatsapp`)
,p=!u&&f.find(t=>t===e.value.step)||`account`
,m=f[f.indexOf(p)+1]
;_(()=>{u&&s({step:`connect`})
},[u,e.value.step]);
let h=e=>{s({step:e},{step:!0}),o.current?.focus()
}
;return n(d,{children:[n(`ol`,{class:`channel-steps`,"aria-label":L(`steps`),children:f.map((e,t)=>n(`li`,{children:n(`button`,{type:`button`,"aria-current":e===p&&`step`,disabled:u&&t>0,onClick:()=>h(e),children:[n(`span`,{"aria-hidden":`true`,children:t+1}),L(`step.${e}`)]})},e))}),n(`section`,{class:`channel-step`,"aria-label":L(`step.${p}`),tabIndex:-1,ref:o,children:[p===`account`&&i,p===`account`&&n(et,{stored:t,values:r,provider:l}),a&&(p===`connect`||p===`test`)&&n(x,{children:L(`unapplied`)}),p===`connect`&&n(nt,{name:t.name,provider:l,onEdit:()=>h(`account`)}),p===`templates`&&n(ot,{stored:t,values:r}),p===`test`&&n(ut,{name:t.name,isEmail:l===`email`}),p===`service`&&n(Q,{channel:t.name,name:String(r.service)}),u?n(`p`,{class:`soft`,children:L(`applyFirst`)}):m&&n(c,{primary:!a,onClick:()=>h(m),children:L(`next`,{step:L(`step.${m}`)})})]})]})}
export{nn as default};