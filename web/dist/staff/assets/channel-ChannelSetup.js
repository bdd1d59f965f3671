const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./service-ServicePage.js`,`./shared.js`,`./shared.css`,`./EntryForm.js`,`./words.js`,`./Link.js`,`./Fields.js`,`./Prose.js`,`./Fold.js`,`./Fields.css`,`./Loaded.js`,`./Notice.js`,`./catalog.js`,`./edit.js`,`./templates.js`,`./NewEntry.js`,`./name.js`,`./i18n2.js`,`./Preview.js`,`./Copy.js`,`./Preview.css`,`./InlineHours.js`]))=>i.map(i=>d[i])
;import{Br as R,E,Ot as n,Pr as r,Qr as i,Vn as a,Xr as o,_r as s,at as H,b,dt as u,ei as d,gn as f,it as p,jt as m,ti as h,vt as g,x,yn as v,yt as y}from"./shared.js";import{a as U,t as ee}from"./Link.js";import{t as A}from"./Notice.js";import{n as $,r as te,t as C}from"./EntryForm.js";import{$ as ne,L,M as re,Q,S,W,Y,Z,_,a as j,ct,g as ae,ot as M,r as oe,t as se,x as N}from"./words.js";import{t as P}from"./Fold.js";import{n as F,r as I}from"./providers.js";import{n as w}from"./Copy.js";import{n as e,t as z}from"./Advice.js";import{i as B}from"./catalog.js";import{t as V}from"./Loaded.js";import{c,l}from"./Fields.js";var D=[`gmail`,`microsoft`,`other`]
,G=[`oauth_token_url`,`oauth_client_id`,`oauth_client_secret`,`oauth_scope`]
,K=[`smtp`,`from`,`username`,`password`,`connections`,...G]
,ce=/^https:\/\/login\.microsoftonline\.com\/([^/]*)\/oauth2\/v2\.0\/token$/
,q={gmail:{values:{imap:`imaps://imap.gmail.com`,smtp:`smtp://smtp.gmail.com:587?tls=required`,authentication_server:`mx.google.com`},askedKeys:[`from`,`password`]},microsoft:{values:{imap:`imaps://outlook.office365.com`,smtp:`smtp://smtp.office365.com:587?tls=required`,microsoft_authentication:!0,connections:1},askedKeys:[`from`,`oauth_client_id`,`oauth_client_secret`]},other:{values:{},askedKeys:[`imap`,`smtp`,`from`,`username`,`password`,`authentication_server`]}}
;function J({label:e,help:t,children:n}){let r=i()
,a={id:r,"aria-describedby":`${r}-notes`}
;return v(`div`,{class:`admin-field`,children:[v(`div`,{class:`name`,children:v(`label`,{for:r,children:e})}),v(`div`,{children:[v(`div`,{class:`control`,children:n(a)}),v(`div`,{id:`${r}-notes`,class:`admin-notes`,children:v(`p`,{class:`soft`,children:t})})]})]})}
function le({stored:e,values:t,keys:n}){let r=U()
,i=D.find(e=>(e=>Object.keys(e).every(n=>[`smtp`,`connections`].includes(n)||e[n]===t[n]))(q[e].values))??`other`
,a=(n=`other`)=>{let a=[...Object.keys(q[i].values),...G,`oauth_refresh_token`,`password`,`authentication_server`,`microsoft_authentication`]
;r.put(e,{...a.reduce((e,t)=>M(e,t,void 0),t),...q[n].values})
}
,{askedKeys:o}=q[i]
,s=e.base?[]:[...q.other.askedKeys,`microsoft_authentication`]
,H=n.filter(n=>!o.includes(n)&&(!s.includes(n)||(n=>$(r,e).errors.some(e=>e.key===n)||n in t&&!(n in q[i].values))(n)))
;return v(h,{children:[v(`div`,{class:`admin-fields`,children:[v(J,{label:I(`mailbox.provider`),help:I(`mailbox.${i}.help`),children:e=>v(`select`,{...e,class:`field`,value:i,onChange:({currentTarget:e})=>a(D[e.selectedIndex]),children:D.map(e=>v(`option`,{value:e,children:I(`mailbox.${e}`)},e))})}),i===`microsoft`&&v(J,{label:I(`mailbox.tenant`),help:I(`mailbox.tenant.help`),children:n=>v(`input`,{...n,class:`field`,autocomplete:`off`,value:ce.exec(String(t.oauth_token_url))?.[1]??``,onInput:({currentTarget:n})=>(n=>r.put(e,M(t,`oauth_token_url`,n?`https://login.microsoftonline.com/${n}/oauth2/v2.0/token`:void 0)))(n.value.replace(/[^\w.-]/g,``))})})]}),v(C,{stored:e,only:o}),!e.base&&N(`mail`)===0&&v(ue,{version:e.version,values:t}),e.base&&N(`mail`)>0&&v(de,{base:e.base,password:t.password}),v(C,{stored:e,only:H})]})}
function ue({version:e,values:t}){let n=U()
,r={section:`mail`,name:``,version:e}
,i=t.oauth_refresh_token?void 0:K.reduce((e,n)=>M(e,n,t[n]),{})
,a=R(i!==void 0&&Q(n.find(r)?.values,i))
;d(()=>{a.value&&n.put(r,i)
},[JSON.stringify(i)]);
let o=e=>{a.value=e,n.put(r,e?i:void 0)
}
;return i?v(`div`,{class:`admin-fields`,children:v(J,{label:I(`mailbox.share`),help:I(`mailbox.share.help`),children:e=>v(`input`,{...e,type:`checkbox`,class:`toggle`,checked:a.value,onChange:({currentTarget:e})=>o(e.checked)})})}):null}
function de({base:e,password:t}){let n=U()
,r=H(()=>re({section:`mail`,name:``}),`mail`).data.value
,i=!!(r?.base?.password&&[`from`,`username`].every(t=>r.base?.[t]===e[t]))&&!!t&&t!==e.password
,a=R(!0)
,s=o(!1)
;return d(()=>{let e=i&&a.value
;r&&(e||s.current)&&n.put(r,M(n.find(r)?.values??r.base,`password`,e?t:r.base?.password)),s.current=e
},[i,a.value,t]),i?v(`div`,{class:`admin-fields`,children:v(J,{label:I(`mailbox.samePassword`),help:I(`mailbox.samePassword.help`),children:e=>v(`input`,{...e,type:`checkbox`,class:`toggle`,checked:a.value,onChange:()=>a.value=!a.value})})}):null}
var et=[`api_url`,`media_hosts`,`paid`,`upstream`,`share`,`template`]
;function tt({stored:e,values:t,provider:n}){let r=U().find({section:`messaging`,name:``})
,i=e=>e!==`kind`&&(n!==`email`||e in t||!et.includes(e))
,a=W(S(`channel`),t).map(({name:e})=>e)
;return v(h,{children:[n&&v(P,{title:`${se(n)}: ${I(`guide`)}`,reveal:!e.base,children:v(`ol`,{class:`channel-guide`,children:I(`${n}.guide`).split(`
`).map(e=>v(`li`,{children:e},e))})}),r&&!r.base&&v(C,{stored:r,only:[`public_url`]}),n===`email`&&!L.value?v(le,{stored:e,values:t,keys:a.filter(i)}):v(C,{stored:e,only:L.value?void 0:a.filter(i)})]})}
var nt={whatsapp:`meta`,messenger:`meta`,instagram:`meta`,telegram:`telegram`}
,O=(e,t=!1)=>a(`POST /v1/admin/channels/{name}/check`,{path:{name:e},body:{register:t},timeoutMs:ae})
;function X({state:e,children:t}){let r={passed:n,failed:f,pending:m}[e]
;return v(`div`,{class:`channel-check is-${e}`,children:[v(r,{}),v(`div`,{children:[v(`span`,{class:`unseen`,children:[I(e),` `]}),t]})]})}
function rt({name:e,provider:t,onEdit:n}){let{data:r,problem:i}=H(()=>O(e),`${e} ${_.value}`)
,{busy:a,error:o,run:s}=p(j)
,[b,d]=[r.value,t&&nt[t]]
,f=a.value||!b&&!i.value
,m=t=>({"aria-disabled":f,onClick:()=>f||s(async()=>r.value=await O(e,t))})
;return v(`div`,{class:`channel-columns`,children:[v(`div`,{children:[v(`h2`,{children:I(`check`)}),v(`div`,{class:`admin-rows`,role:`status`,children:[b?.findings.map(({text:e,fix:t})=>v(X,{state:t?`failed`:`passed`,children:[v(z,{text:e}),t&&v(`p`,{class:`soft`,children:v(z,{text:t})})]},e)),f&&v(X,{state:`pending`,children:I(`checking`)})]}),v(u,{text:o.value||(!b&&i.value?j(i.value.details):``)}),v(`div`,{class:`row wrap`,children:[v(g,{...m(!1),children:I(`check.again`)}),b?.usable===!1&&v(g,{onClick:n,children:I(`check.edit`)})]})]}),b?.webhook&&v(`div`,{children:[v(`h2`,{children:I(`webhook`)}),d&&v(`div`,{class:`admin-rows`,children:[v(g,{...m(!0),children:I(`register`)}),v(`p`,{class:`soft`,children:I(`register.${d}`)})]}),d!==`telegram`&&v(it,{...b.webhook})]})]})}
function it({url:e,verify_token:t,fields:n,instructions:r}){let i=[[I(`webhook.url`),e],[I(`webhook.token`),t],[I(`webhook.fields`),n.join(`, `)]]
;return v(h,{children:[v(`p`,{children:v(z,{text:r})}),i.map(([e,t])=>t&&v(`div`,{class:`labelled`,children:[v(`span`,{class:`soft`,children:e}),v(w,{text:t,label:e})]},e))]})}
var at=e(()=>r(()=>import(`./service-ServicePage.js`),__vite__mapDeps([0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17,18,19,20,21]),import.meta.url))
,ot=[`queue`,`hours`,`greeting`,`reply_target`,`answer_bot`,`flow`]
;function k({channel:e,name:t}){let n={section:`service`,name:t}
,r=U().find(n)
,i=B(`channel`)?.(`channel`).filter(n=>n.name!==e&&n.values.service===t)??[]
;return v(V,{resource:te(n),children:e=>v(h,{children:[v(`p`,{class:`soft`,children:[I(`service.belongs`,{name:oe(r??e)}),` `,i.length>0&&I(`service.shared`,{channels:i.map(({title:e})=>e).join(`, `)}),` `,v(ee,{to:n,children:I(`service.open`)})]}),v(at,{stored:e,values:r?.values??e.base??{},only:ot})]})})}
var T=30
;function st(e){let t=H(()=>O(e.stored.name),e.stored.name)
,n=R(``)
;return v(V,{resource:t,children:({usable:t,findings:r,templates:i})=>{if(!t)return v(A,{kind:`error`,children:v(z,{text:r[0]?.text??``})});let a=i.filter(({name:e,text:t})=>E(`${e} ${s(e)} ${t}`).includes(E(n.value)))
;return v(h,{children:[v(`p`,{children:I(i.length>0?`templates.help`:`templates.none`)}),i.length>T&&v(`div`,{class:`row wrap admin-search`,children:[v(c,{label:I(`templates.search`),onSearch:e=>n.value=e}),v(`span`,{class:`soft`,role:`status`,children:I(`templates.shown`,{shown:Math.min(T,a.length),count:i.length})})]}),a.slice(0,T).map(t=>v(ie,{...e,template:t},t.key))]})}})}
function ie({stored:e,values:t,template:n}){let r=U()
,{name:i,language:a,text:o,parameters:H,header:b}=n
,u=e=>Object.entries(Y(e?.template)).find(([e,t])=>(Z(t,`name`)??e)===i&&(Z(t,`language`)??`en`)===a)
,[d,f]=[u(t),u(e.base)]
,p=(n,i)=>{let a=M(t.template,n,i)
;r.put(e,M(t,`template`,ne(a)?void 0:a))
}
,m=()=>{let e=f?.[0]??n.key
;for(let r=2
;Z(t.template,e);r+=1)e=`${n.key}-${r}`;
p(e,f?.[1]??{name:i,language:a,text:o,...H.length>0&&{parameters:H},...b&&{header:b}})
}
;return v(`div`,{class:`channel-template`,children:[v(l,{checked:d!==void 0,onToggle:()=>d?p(d[0],void 0):m(),children:[v(`b`,{children:s(i)}),` (`,a.replace(`_`,`-`),`)`]}),v(`p`,{class:`soft`,dir:`auto`,children:o.replace(/\{\{(\d+)\}\}/g,(e,t)=>I(`templates.value`,{number:t}))}),d&&b&&v(y,{label:I(`templates.header`),type:`url`,value:String(Z(d[1],`header_url`)??``),onInput:({currentTarget:e})=>p(d[0],M(d[1],`header_url`,e.value||void 0))})]})}
var lt=1e3
,ut=600
;function dt(e){let t=R(0)
;return v(h,{children:[v(en,{...e},t.value),v(g,{onClick:()=>t.value+=1,children:I(`test.again`)})]})}
function en({name:e,isEmail:t}){let n=o({})
,r=R(0)
,i=H(async()=>{let t=await a(`POST /v1/admin/channels/{name}/test`,{path:{name:e},body:n.current})
;return n.current={phrase:t.phrase,since:t.since},r.value+=1,t},e)
,s=r.value>ut
,b=!!i.data.value?.problem&&!i.problem.value&&!s
;return d(()=>b?ct(i,lt):void 0,[b]),v(V,{resource:i,children:e=>v(h,{children:[v(`h2`,{children:I(t?`test.email`:`test.send`)}),v(`div`,{class:`channel-phrase`,children:v(w,{text:e.phrase,label:I(`step.test`)})}),v(`p`,{class:`soft`,children:I(`test.help`)}),v(tn,{isEmail:t,...e,failed:e.failed||s})]})})}
function tn({session:e,sent:t,delivered:n,failed:r,problem:i,isEmail:a}){let o=v(`p`,{class:`soft`,children:[v(z,{text:i?.fix??``}),` `,a&&!e&&I(`test.emailHint`)]})
;return v(h,{children:[v(`div`,{class:`admin-rows`,role:`status`,children:[e&&v(X,{state:`passed`,children:I(`test.received`)}),t&&v(X,{state:`passed`,children:I(`test.sent`)}),n&&v(X,{state:`passed`,children:I(`test.delivered`)}),i&&!r&&v(X,{state:`pending`,children:I(t?`test.delivering`:e?`test.sending`:`test.waiting`)}),i&&r&&v(X,{state:`failed`,children:[v(z,{text:i.text}),o]}),!i&&v(A,{children:[v(`b`,{children:I(`test.passed`)}),` `,!n&&I(`test.noReceipts`)]})]}),i&&!r&&v(`details`,{children:[v(`summary`,{children:I(`test.stuck`)}),o]})]})}
var nn=[`account`,`connect`,`templates`,`test`,`service`]
;function t({stored:e,values:t,status:n}){let r=U().find(e)!==void 0
,i=o(null)
,[a,s]=[F(t.kind),!e.base]
,H=nn.filter(e=>e!==`templates`||a===`whatsapp`)
,u=!s&&H.find(e=>e===x.value.step)||`account`
,f=H[H.indexOf(u)+1]
;d(()=>{s&&b({step:`connect`})
},[s,x.value.step]);
let p=e=>{b({step:e},{step:!0}),i.current?.focus()
}
;return v(h,{children:[v(`ol`,{class:`channel-steps`,"aria-label":I(`steps`),children:H.map((e,t)=>v(`li`,{children:v(`button`,{type:`button`,"aria-current":e===u&&`step`,disabled:s&&t>0,onClick:()=>p(e),children:[v(`span`,{"aria-hidden":`true`,children:t+1}),I(`step.${e}`)]})},e))}),v(`section`,{class:`channel-step`,"aria-label":I(`step.${u}`),tabIndex:-1,ref:i,children:[u===`account`&&n,u===`account`&&v(tt,{stored:e,values:t,provider:a}),r&&(u===`connect`||u===`test`)&&v(A,{children:I(`unapplied`)}),u===`connect`&&v(rt,{name:e.name,provider:a,onEdit:()=>p(`account`)}),u===`templates`&&v(st,{stored:e,values:t}),u===`test`&&v(dt,{name:e.name,isEmail:a===`email`}),u===`service`&&v(k,{channel:e.name,name:String(t.service)}),s?v(`p`,{class:`soft`,children:I(`applyFirst`)}):f&&v(g,{primary:!r,onClick:()=>p(f),children:I(`next`,{step:I(`step.${f}`)})})]})]})}
export{t as default};