const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./service-ServicePage.js`,`./shared.js`,`./shared.css`,`./Fields.js`,`./words.js`,`./Prose.js`,`./Link.js`,`./Fold.js`,`./Fields.css`,`./EntryForm.js`,`./Loaded.js`,`./Notice.js`,`./NewEntry.js`,`./name.js`,`./catalog.js`,`./edit.js`,`./templates.js`,`./Preview.js`,`./Copy.js`,`./Preview.css`]))=>i.map(i=>d[i])
;import{C,Cn as nn,En as n,Et as r,Ft as i,Jn as a,Rt as o,S as s,Tt as U,Vr as D,ai as u,ci as d,ft as f,k,pt as m,qr as h,ri as g,si as A,vt as v,wr as y}from"./shared.js";import{a as M,t as ee}from"./Link.js";import{t as x}from"./Notice.js";import{n as S,r as z,t as w}from"./EntryForm.js";import{L,N,Q as te,S as ne,W,Y,Z,_,a as j,b,ct,g as ie,ot as E,r as P,rt,t as oe}from"./words.js";import{t as F}from"./Fold.js";import{n as I,r as T}from"./providers.js";import{n as R}from"./Copy.js";import{n as e,t as B}from"./Advice.js";import{i as V}from"./catalog.js";import{t as H}from"./Loaded.js";import{c,l}from"./Fields.js";var G=[`gmail`,`microsoft`,`other`]
,K=[`oauth_token_url`,`oauth_client_id`,`oauth_client_secret`,`oauth_scope`]
,q=[`smtp`,`from`,`username`,`password`,`connections`,...K]
,se=/^https:\/\/login\.microsoftonline\.com\/([^/]*)\/oauth2\/v2\.0\/token$/
,J={gmail:{values:{imap:`imaps://imap.gmail.com`,smtp:`smtp://smtp.gmail.com:587?tls=required`,authentication_server:`mx.google.com`},asks:[`from`,`password`]},microsoft:{values:{imap:`imaps://outlook.office365.com`,smtp:`smtp://smtp.office365.com:587?tls=required`,microsoft_authentication:!0,connections:1},asks:[`from`,`oauth_client_id`,`oauth_client_secret`]},other:{values:{},asks:[`imap`,`smtp`,`from`,`username`,`password`,`authentication_server`]}}
;function O({label:e,help:t,children:r}){let i=u()
,a={id:i,"aria-describedby":`${i}-notes`}
;return n(`div`,{class:`admin-field`,children:[n(`div`,{class:`name`,children:n(`label`,{for:i,children:e})}),n(`div`,{children:[n(`div`,{class:`control`,children:r(a)}),n(`div`,{id:`${i}-notes`,class:`admin-notes`,children:n(`p`,{class:`soft`,children:t})})]})]})}
function ce({stored:e,values:t,keys:r}){let i=M()
,a=G.find(e=>(e=>Object.keys(e).every(n=>[`smtp`,`connections`].includes(n)||e[n]===t[n]))(J[e].values))??`other`
,o=(n=`other`)=>{let r=[...Object.keys(J[a].values),...K,`oauth_refresh_token`,`password`,`authentication_server`,`microsoft_authentication`]
;i.put(e,{...r.reduce((e,t)=>E(e,t,void 0),t),...J[n].values})
}
,{asks:s}=J[a]
,U=e.base?[]:[...J.other.asks,`microsoft_authentication`]
,D=r.filter(n=>!s.includes(n)&&(!U.includes(n)||(n=>S(i,e).errors.some(e=>e.key===n)||n in t&&!(n in J[a].values))(n)))
;return n(d,{children:[n(`div`,{class:`admin-fields`,children:[n(O,{label:T(`mailbox.provider`),help:T(`mailbox.${a}.help`),children:e=>n(`select`,{...e,class:`field`,value:a,onChange:({currentTarget:e})=>o(G[e.selectedIndex]),children:G.map(e=>n(`option`,{value:e,children:T(`mailbox.${e}`)},e))})}),a===`microsoft`&&n(O,{label:T(`mailbox.tenant`),help:T(`mailbox.tenant.help`),children:r=>n(`input`,{...r,class:`field`,autocomplete:`off`,value:se.exec(String(t.oauth_token_url))?.[1]??``,onInput:({currentTarget:n})=>(n=>i.put(e,E(t,`oauth_token_url`,n?`https://login.microsoftonline.com/${n}/oauth2/v2.0/token`:void 0)))(n.value.replace(/[^\w.-]/g,``))})})]}),n(w,{stored:e,only:s}),!e.base&&b(`mail`)===0&&n(le,{version:e.version,values:t}),e.base&&b(`mail`)>0&&n(ue,{base:e.base,password:t.password}),n(w,{stored:e,only:D})]})}
function le({version:e,values:t}){let r=M()
,i={section:`mail`,name:``,version:e}
,a=t.oauth_refresh_token?void 0:q.reduce((e,n)=>E(e,n,t[n]),{})
,o=h(a!==void 0&&rt(r.find(i)?.values,a))
;A(()=>{o.value&&r.put(i,a)
},[JSON.stringify(a)]);
let s=e=>{o.value=e,r.put(i,e?a:void 0)
}
;return a?n(`div`,{class:`admin-fields`,children:n(O,{label:T(`mailbox.share`),help:T(`mailbox.share.help`),children:e=>n(`input`,{...e,type:`checkbox`,class:`toggle`,checked:o.value,onChange:({currentTarget:e})=>s(e.checked)})})}):null}
function ue({base:e,password:t}){let r=M()
,i=m(()=>N({section:`mail`,name:``}),`mail`).data.value
,a=!!(i?.base?.password&&[`from`,`username`].every(t=>i.base?.[t]===e[t]))&&!!t&&t!==e.password
,o=h(!0)
,s=g(!1)
;return A(()=>{let e=a&&o.value
;i&&(e||s.current)&&r.put(i,E(r.find(i)?.values??i.base,`password`,e?t:i.base?.password)),s.current=e
},[a,o.value,t]),a?n(`div`,{class:`admin-fields`,children:n(O,{label:T(`mailbox.samePassword`),help:T(`mailbox.samePassword.help`),children:e=>n(`input`,{...e,type:`checkbox`,class:`toggle`,checked:o.value,onChange:()=>o.value=!o.value})})}):null}
var de=[`api_url`,`media_hosts`,`paid`,`upstream`,`share`,`template`]
;function et({stored:e,values:t,provider:r}){let i=M().find({section:`messaging`,name:``})
,a=M().find({section:`service`,name:String(t.service)})
,o=e=>e!==`kind`&&(r!==`email`||e in t||!de.includes(e))
,s=W(ne(`channel`),t).map(({name:e})=>e)
;return n(d,{children:[r&&n(F,{title:`${oe(r)}: ${T(`guide`)}`,reveal:!e.base,children:n(`ol`,{class:`channel-guide`,children:T(`${r}.guide`).split(`
`).map(e=>n(`li`,{children:e},e))})}),i&&!i.base&&n(w,{stored:i,only:[`public_url`]}),r===`email`&&!L.value?n(ce,{stored:e,values:t,keys:s.filter(o)}):n(w,{stored:e,only:L.value?void 0:s.filter(o)}),a&&!a.base&&n(d,{children:[n(`h2`,{children:T(`service.new`,{name:P(a)})}),n(`p`,{class:`soft`,children:T(`service.about`)}),n(w,{stored:a,only:[`queue`,`hours`,`flow`]})]})]})}
var tt={whatsapp:`meta`,messenger:`meta`,instagram:`meta`,telegram:`telegram`}
,X=(e,t=!1)=>a(`POST /v1/admin/channels/{name}/check`,{path:{name:e},body:{register:t},timeoutMs:ie})
;function p({state:e,children:t}){let r={passed:i,failed:nn,pending:o}[e]
;return n(`div`,{class:`channel-check is-${e}`,children:[n(r,{}),n(`div`,{children:[n(`span`,{class:`unseen`,children:[T(e),` `]}),t]})]})}
function nt({name:e,provider:t,onEdit:r}){let{data:i,problem:a}=m(()=>X(e),`${e} ${_.value}`)
,{busy:o,error:s,run:D}=f(j)
,[u,d]=[i.value,t&&tt[t]]
,k=o.value||!u&&!a.value
,h=t=>({"aria-disabled":k,onClick:()=>k||D(async()=>i.value=await X(e,t))})
;return n(`div`,{class:`channel-columns`,children:[n(`div`,{children:[n(`h2`,{children:T(`check`)}),n(`div`,{class:`admin-rows`,role:`status`,children:[u?.findings.map(({text:e,fix:t})=>n(p,{state:t?`failed`:`passed`,children:[n(B,{text:e}),t&&n(`p`,{class:`soft`,children:n(B,{text:t})})]},e)),k&&n(p,{state:`pending`,children:T(`checking`)})]}),n(v,{text:s.value||(!u&&a.value?j(a.value.details):``)}),n(`div`,{class:`row wrap`,children:[n(U,{...h(!1),children:T(`check.again`)}),u?.usable===!1&&n(U,{onClick:r,children:T(`check.edit`)})]})]}),u?.webhook&&n(`div`,{children:[n(`h2`,{children:T(`webhook`)}),d&&n(`div`,{class:`admin-rows`,children:[n(U,{...h(!0),children:T(`register`)}),n(`p`,{class:`soft`,children:T(`register.${d}`)})]}),d!==`telegram`&&n(ae,{...u.webhook})]})]})}
function ae({url:e,verify_token:t,fields:r,instructions:i}){let a=[[T(`webhook.url`),e],[T(`webhook.token`),t],[T(`webhook.fields`),r.join(`, `)]]
;return n(d,{children:[n(`p`,{children:n(B,{text:i})}),a.map(([e,t])=>t&&n(`div`,{class:`labelled`,children:[n(`span`,{class:`soft`,children:e}),n(R,{text:t,label:e})]},e))]})}
var it=e(()=>D(()=>import(`./service-ServicePage.js`),__vite__mapDeps([0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17,18,19]),import.meta.url))
,at=[`queue`,`hours`,`greeting`,`reply_target`,`answer_bot`,`flow`]
;function Q({channel:e,name:t}){let r={section:`service`,name:t}
,i=M().find(r)
,a=V(`channel`)?.(`channel`).filter(n=>n.name!==e&&n.values.service===t)??[]
;return n(H,{resource:z(r),children:e=>n(d,{children:[n(`p`,{class:`soft`,children:[T(`service.belongs`,{name:P(i??e)}),` `,a.length>0&&T(`service.shared`,{channels:a.map(({title:e})=>e).join(`, `)}),` `,n(ee,{to:r,children:T(`service.open`)})]}),n(it,{stored:e,values:i?.values??e.base??{},only:at})]})})}
var $=30
;function ot(e){let t=m(()=>X(e.stored.name),e.stored.name)
,r=h(``)
;return n(H,{resource:t,children:({usable:t,findings:i,templates:a})=>{if(!t)return n(x,{kind:`error`,children:n(B,{text:i[0]?.text??``})});let o=a.filter(({name:e,text:t})=>k(`${e} ${y(e)} ${t}`).includes(k(r.value)))
;return n(d,{children:[n(`p`,{children:T(a.length>0?`templates.help`:`templates.none`)}),a.length>$&&n(`div`,{class:`row wrap admin-search`,children:[n(c,{label:T(`templates.search`),onSearch:e=>r.value=e}),n(`span`,{class:`soft`,role:`status`,children:T(`templates.shown`,{shown:Math.min($,o.length),count:a.length})})]}),o.slice(0,$).map(t=>n(st,{...e,template:t},t.key))]})}})}
function st({stored:e,values:t,template:i}){let a=M()
,{name:o,language:s,text:U,parameters:D,header:u}=i
,d=e=>Object.entries(Y(e?.template)).find(([e,t])=>(Z(t,`name`)??e)===o&&(Z(t,`language`)??`en`)===s)
,[f,k]=[d(t),d(e.base)]
,m=(n,r)=>{let i=E(t.template,n,r)
;a.put(e,E(t,`template`,te(i)?void 0:i))
}
,h=()=>{let e=k?.[0]??i.key
;for(let n=2
;Z(t.template,e);n+=1)e=`${i.key}-${n}`;
m(e,k?.[1]??{name:o,language:s,text:U,...D.length>0&&{parameters:D},...u&&{header:u}})
}
;return n(`div`,{class:`channel-template`,children:[n(l,{checked:f!==void 0,onToggle:()=>f?m(f[0],void 0):h(),children:[n(`b`,{children:y(o)}),` (`,s.replace(`_`,`-`),`)`]}),n(`p`,{class:`soft`,dir:`auto`,children:U.replace(/\{\{(\d+)\}\}/g,(e,t)=>T(`templates.value`,{number:t}))}),f&&u&&n(r,{label:T(`templates.header`),type:`url`,value:String(Z(f[1],`header_url`)??``),onInput:({currentTarget:e})=>m(f[0],E(f[1],`header_url`,e.value||void 0))})]})}
var re=1e3
,lt=600
;function ut(e){let t=h(0)
;return n(d,{children:[n(dt,{...e},t.value),n(U,{onClick:()=>t.value+=1,children:T(`test.again`)})]})}
function dt({name:e,isEmail:t}){let r=g({})
,i=h(0)
,o=m(async()=>{let t=await a(`POST /v1/admin/channels/{name}/test`,{path:{name:e},body:r.current})
;return r.current={phrase:t.phrase,since:t.since},i.value+=1,t},e)
,s=i.value>lt
,U=!!o.data.value?.problem&&!o.problem.value&&!s
;return A(()=>U?ct(o,re):void 0,[U]),n(H,{resource:o,children:e=>n(d,{children:[n(`h2`,{children:T(t?`test.email`:`test.send`)}),n(`div`,{class:`channel-phrase`,children:n(R,{text:e.phrase,label:T(`step.test`)})}),n(`p`,{class:`soft`,children:T(`test.help`)}),n(en,{isEmail:t,...e,failed:e.failed||s})]})})}
function en({session:e,sent:t,delivered:r,failed:i,problem:a,isEmail:o}){let s=n(`p`,{class:`soft`,children:[n(B,{text:a?.fix??``}),` `,o&&!e&&T(`test.emailHint`)]})
;return n(d,{children:[n(`div`,{class:`admin-rows`,role:`status`,children:[e&&n(p,{state:`passed`,children:T(`test.received`)}),t&&n(p,{state:`passed`,children:T(`test.sent`)}),r&&n(p,{state:`passed`,children:T(`test.delivered`)}),a&&!i&&n(p,{state:`pending`,children:T(t?`test.delivering`:e?`test.sending`:`test.waiting`)}),a&&i&&n(p,{state:`failed`,children:[n(B,{text:a.text}),s]}),!a&&n(x,{children:[n(`b`,{children:T(`test.passed`)}),` `,!r&&T(`test.noReceipts`)]})]}),a&&!i&&n(`details`,{children:[n(`summary`,{children:T(`test.stuck`)}),s]})]})}
var tn=[`account`,`connect`,`templates`,`test`,`service`]
;function t({stored:e,values:t,status:r}){let i=M().find(e)!==void 0
,a=g(null)
,[o,D]=[I(t.kind),!e.base]
,u=tn.filter(e=>e!==`templates`||o===`whatsapp`)
,f=!D&&u.find(e=>e===C.value.step)||`account`
,k=u[u.indexOf(f)+1]
;A(()=>{D&&s({step:`connect`})
},[D,C.value.step]);
let m=e=>{s({step:e},{step:!0}),a.current?.focus()
}
;return n(d,{children:[n(`ol`,{class:`channel-steps`,"aria-label":T(`steps`),children:u.map((e,t)=>n(`li`,{children:n(`button`,{type:`button`,"aria-current":e===f&&`step`,disabled:D&&t>0,onClick:()=>m(e),children:[n(`span`,{"aria-hidden":`true`,children:t+1}),T(`step.${e}`)]})},e))}),n(`section`,{class:`channel-step`,"aria-label":T(`step.${f}`),tabIndex:-1,ref:a,children:[f===`account`&&r,f===`account`&&n(et,{stored:e,values:t,provider:o}),i&&(f===`connect`||f===`test`)&&n(x,{children:T(`unapplied`)}),f===`connect`&&n(nt,{name:e.name,provider:o,onEdit:()=>m(`account`)}),f===`templates`&&n(ot,{stored:e,values:t}),f===`test`&&n(ut,{name:e.name,isEmail:o===`email`}),f===`service`&&n(Q,{channel:e.name,name:String(t.service)}),D?n(`p`,{class:`soft`,children:T(`applyFirst`)}):k&&n(U,{primary:!i,onClick:()=>m(k),children:T(`next`,{step:T(`step.${k}`)})})]})]})}
export{t as default};