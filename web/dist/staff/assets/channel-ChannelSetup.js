const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./service-ServicePage.js`,`./shared.js`,`./shared.css`,`./Fields.js`,`./words.js`,`./Prose.js`,`./Link.js`,`./Fold.js`,`./Fields.css`,`./EntryForm.js`,`./Loaded.js`,`./Notice.js`,`./NewEntry.js`,`./name.js`,`./catalog.js`,`./edit.js`,`./templates.js`,`./Preview.js`,`./Copy.js`,`./Preview.css`]))=>i.map(i=>d[i])
;import{C as e,Cn as t,Dr as n,En as r,Et as i,Ft as a,Rt as o,S as s,Tt as c,Wr as l,Xr as u,Zn as d,ci as f,di as p,ft as m,k as h,oi as g,pt as _,ui as v,vt as ee}from"./shared.js";import{a as y,t as te}from"./Link.js";import{t as b}from"./Notice.js";import{n as x,r as S,t as C}from"./EntryForm.js";import{L as w,N as T,Q as ne,W as re,Y as E,Z as D,_ as O,a as k,b as A,ct as j,g as ie,ot as M,r as N,rt as ae,t as oe,x as P}from"./words.js";import{t as F}from"./Fold.js";import{n as I,r as L}from"./providers.js";import{n as R}from"./Copy.js";import{n as z,t as B}from"./Advice.js";import{i as V}from"./catalog.js";import{t as H}from"./Loaded.js";import{c as U,l as W}from"./Fields.js";var G=[`gmail`,`microsoft`,`other`]
,K=[`oauth_token_url`,`oauth_client_id`,`oauth_client_secret`,`oauth_scope`]
,q=[`smtp`,`from`,`username`,`password`,`connections`,...K]
,se=/^https:\/\/login\.microsoftonline\.com\/([^/]*)\/oauth2\/v2\.0\/token$/
,J={gmail:{values:{imap:`imaps://imap.gmail.com`,smtp:`smtp://smtp.gmail.com:587?tls=required`,authentication_server:`mx.google.com`},asks:[`from`,`password`]},microsoft:{values:{imap:`imaps://outlook.office365.com`,smtp:`smtp://smtp.office365.com:587?tls=required`,microsoft_authentication:!0,connections:1},asks:[`from`,`oauth_client_id`,`oauth_client_secret`]},other:{values:{},asks:[`imap`,`smtp`,`from`,`username`,`password`,`authentication_server`]}}
;function Y({label:e,help:t,children:n}){let i=f()
,a={id:i,"aria-describedby":`${i}-notes`}
;return r(`div`,{class:`admin-field`,children:[r(`div`,{class:`name`,children:r(`label`,{for:i,children:e})}),r(`div`,{children:[r(`div`,{class:`control`,children:n(a)}),r(`div`,{id:`${i}-notes`,class:`admin-notes`,children:r(`p`,{class:`soft`,children:t})})]})]})}
function ce({stored:e,values:t,keys:n}){let i=y()
,a=e=>Object.keys(e).every(n=>[`smtp`,`connections`].includes(n)||e[n]===t[n])
,o=G.find(e=>a(J[e].values))??`other`
,s=(n=`other`)=>{let r=[...Object.keys(J[o].values),...K,`oauth_refresh_token`,`password`,`authentication_server`,`microsoft_authentication`]
;i.put(e,{...r.reduce((e,t)=>M(e,t,void 0),t),...J[n].values})
}
,c=n=>i.put(e,M(t,`oauth_token_url`,n?`https://login.microsoftonline.com/${n}/oauth2/v2.0/token`:void 0))
,{asks:l}=J[o]
,u=e.base?[]:[...J.other.asks,`microsoft_authentication`]
,d=n=>x(i,e).errors.some(e=>e.key===n)||n in t&&!(n in J[o].values)
,f=n.filter(e=>!l.includes(e)&&(!u.includes(e)||d(e)))
;return r(p,{children:[r(`div`,{class:`admin-fields`,children:[r(Y,{label:L(`mailbox.provider`),help:L(`mailbox.${o}.help`),children:e=>r(`select`,{...e,class:`field`,value:o,onChange:({currentTarget:e})=>s(G[e.selectedIndex]),children:G.map(e=>r(`option`,{value:e,children:L(`mailbox.${e}`)},e))})}),o===`microsoft`&&r(Y,{label:L(`mailbox.tenant`),help:L(`mailbox.tenant.help`),children:e=>r(`input`,{...e,class:`field`,autocomplete:`off`,value:se.exec(String(t.oauth_token_url))?.[1]??``,onInput:({currentTarget:e})=>c(e.value.replace(/[^\w.-]/g,``))})})]}),r(C,{stored:e,only:l}),!e.base&&A(`mail`)===0&&r(le,{version:e.version,values:t}),e.base&&A(`mail`)>0&&r(ue,{base:e.base,password:t.password}),r(C,{stored:e,only:f})]})}
function le({version:e,values:t}){let n=y()
,i={section:`mail`,name:``,version:e}
,a=t.oauth_refresh_token?void 0:q.reduce((e,n)=>M(e,n,t[n]),{})
,o=u(a!==void 0&&ae(n.find(i)?.values,a))
;v(()=>{o.value&&n.put(i,a)
},[JSON.stringify(a)]);
let s=e=>{o.value=e,n.put(i,e?a:void 0)
}
;return a?r(`div`,{class:`admin-fields`,children:r(Y,{label:L(`mailbox.share`),help:L(`mailbox.share.help`),children:e=>r(`input`,{...e,type:`checkbox`,class:`toggle`,checked:o.value,onChange:({currentTarget:e})=>s(e.checked)})})}):null}
function ue({base:e,password:t}){let n=y()
,i=_(()=>T({section:`mail`,name:``}),`mail`).data.value
,a=!!(i?.base?.password&&[`from`,`username`].every(t=>i.base?.[t]===e[t]))&&!!t&&t!==e.password
,o=u(!0)
,s=g(!1)
;return v(()=>{let e=a&&o.value
;i&&(e||s.current)&&n.put(i,M(n.find(i)?.values??i.base,`password`,e?t:i.base?.password)),s.current=e
},[a,o.value,t]),a?r(`div`,{class:`admin-fields`,children:r(Y,{label:L(`mailbox.samePassword`),help:L(`mailbox.samePassword.help`),children:e=>r(`input`,{...e,type:`checkbox`,class:`toggle`,checked:o.value,onChange:()=>o.value=!o.value})})}):null}
var de=[`api_url`,`media_hosts`,`paid`,`upstream`,`share`,`template`]
;function et({stored:e,values:t,provider:n}){let i=y().find({section:`messaging`,name:``})
,a=y().find({section:`service`,name:String(t.service)})
,o=e=>e!==`kind`&&(n!==`email`||e in t||!de.includes(e))
,s=re(P(`channel`),t).map(({name:e})=>e)
;return r(p,{children:[n&&r(F,{title:`${oe(n)}: ${L(`guide`)}`,reveal:!e.base,children:r(`ol`,{class:`channel-guide`,children:L(`${n}.guide`).split(`
`).map(e=>r(`li`,{children:e},e))})}),i&&!i.base&&r(C,{stored:i,only:[`public_url`]}),n===`email`&&!w.value?r(ce,{stored:e,values:t,keys:s.filter(o)}):r(C,{stored:e,only:w.value?void 0:s.filter(o)}),a&&!a.base&&r(p,{children:[r(`h2`,{children:L(`service.new`,{name:N(a)})}),r(`p`,{class:`soft`,children:L(`service.about`)}),r(C,{stored:a,only:[`queue`,`hours`,`flow`]})]})]})}
var tt={whatsapp:`meta`,messenger:`meta`,instagram:`meta`,telegram:`telegram`}
,X=(e,t=!1)=>d(`POST /v1/admin/channels/{name}/check`,{path:{name:e},body:{register:t},timeoutMs:ie})
;function Z({state:e,children:n}){let i={passed:a,failed:t,pending:o}[e]
;return r(`div`,{class:`channel-check is-${e}`,children:[r(i,{}),r(`div`,{children:[r(`span`,{class:`unseen`,children:[L(e),` `]}),n]})]})}
function nt({name:e,provider:t,onEdit:n}){let{data:i,problem:a}=_(()=>X(e),`${e} ${O.value}`)
,{busy:o,error:s,run:l}=m(k)
,[u,d]=[i.value,t&&tt[t]]
,f=o.value||!u&&!a.value
,p=t=>({"aria-disabled":f,onClick:()=>f||l(async()=>i.value=await X(e,t))})
;return r(`div`,{class:`channel-columns`,children:[r(`div`,{children:[r(`h2`,{children:L(`check`)}),r(`div`,{class:`admin-rows`,role:`status`,children:[u?.findings.map(({text:e,fix:t})=>r(Z,{state:t?`failed`:`passed`,children:[r(B,{text:e}),t&&r(`p`,{class:`soft`,children:r(B,{text:t})})]},e)),f&&r(Z,{state:`pending`,children:L(`checking`)})]}),r(ee,{text:s.value||(!u&&a.value?k(a.value.details):``)}),r(`div`,{class:`row wrap`,children:[r(c,{...p(!1),children:L(`check.again`)}),u?.usable===!1&&r(c,{onClick:n,children:L(`check.edit`)})]})]}),u?.webhook&&r(`div`,{children:[r(`h2`,{children:L(`webhook`)}),d&&r(`div`,{class:`admin-rows`,children:[r(c,{...p(!0),children:L(`register`)}),r(`p`,{class:`soft`,children:L(`register.${d}`)})]}),d!==`telegram`&&r(rt,{...u.webhook})]})]})}
function rt({url:e,verify_token:t,fields:n,instructions:i}){let a=[[L(`webhook.url`),e],[L(`webhook.token`),t],[L(`webhook.fields`),n.join(`, `)]]
;return r(p,{children:[r(`p`,{children:r(B,{text:i})}),a.map(([e,t])=>t&&r(`div`,{class:`labelled`,children:[r(`span`,{class:`soft`,children:e}),r(R,{text:t,label:e})]},e))]})}
var it=z(()=>l(()=>import(`./service-ServicePage.js`),__vite__mapDeps([0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17,18,19]),import.meta.url))
,Q=[`queue`,`hours`,`greeting`,`reply_target`,`answer_bot`,`flow`]
;function at({channel:e,name:t}){let n={section:`service`,name:t}
,i=y().find(n)
,a=V(`channel`)?.(`channel`).filter(n=>n.name!==e&&n.values.service===t)??[]
;return r(H,{resource:S(n),children:e=>r(p,{children:[r(`p`,{class:`soft`,children:[L(`service.belongs`,{name:N(i??e)}),` `,a.length>0&&L(`service.shared`,{channels:a.map(({title:e})=>e).join(`, `)}),` `,r(te,{to:n,children:L(`service.open`)})]}),r(it,{stored:e,values:i?.values??e.base??{},only:Q})]})})}
var $=30
;function ot(e){let t=_(()=>X(e.stored.name),e.stored.name)
,i=u(``)
;return r(H,{resource:t,children:({usable:t,findings:a,templates:o})=>{if(!t)return r(b,{kind:`error`,children:r(B,{text:a[0]?.text??``})});let s=o.filter(({name:e,text:t})=>h(`${e} ${n(e)} ${t}`).includes(h(i.value)))
;return r(p,{children:[r(`p`,{children:L(o.length>0?`templates.help`:`templates.none`)}),o.length>$&&r(`div`,{class:`row wrap admin-search`,children:[r(U,{label:L(`templates.search`),onSearch:e=>i.value=e}),r(`span`,{class:`soft`,role:`status`,children:L(`templates.shown`,{shown:Math.min($,s.length),count:o.length})})]}),s.slice(0,$).map(t=>r(st,{...e,template:t},t.key))]})}})}
function st({stored:e,values:t,template:a}){let o=y()
,{name:s,language:c,text:l,parameters:u,header:d}=a
,f=e=>Object.entries(E(e?.template)).find(([e,t])=>(D(t,`name`)??e)===s&&(D(t,`language`)??`en`)===c)
,[p,m]=[f(t),f(e.base)]
,h=(n,r)=>{let i=M(t.template,n,r)
;o.put(e,M(t,`template`,ne(i)?void 0:i))
}
,g=()=>{let e=m?.[0]??a.key
;for(let n=2
;D(t.template,e);n+=1)e=`${a.key}-${n}`;
h(e,m?.[1]??{name:s,language:c,text:l,...u.length>0&&{parameters:u},...d&&{header:d}})
}
;return r(`div`,{class:`channel-template`,children:[r(W,{checked:p!==void 0,onToggle:()=>p?h(p[0],void 0):g(),children:[r(`b`,{children:n(s)}),` (`,c.replace(`_`,`-`),`)`]}),r(`p`,{class:`soft`,dir:`auto`,children:l.replace(/\{\{(\d+)\}\}/g,(e,t)=>L(`templates.value`,{number:t}))}),p&&d&&r(i,{label:L(`templates.header`),type:`url`,value:String(D(p[1],`header_url`)??``),onInput:({currentTarget:e})=>h(p[0],M(p[1],`header_url`,e.value||void 0))})]})}
var ct=1e3
,lt=600
;function ut(e){let t=u(0)
;return r(p,{children:[r(dt,{...e},t.value),r(c,{onClick:()=>t.value+=1,children:L(`test.again`)})]})}
function dt({name:e,isEmail:t}){let n=g({})
,i=u(0)
,a=_(async()=>{let t=await d(`POST /v1/admin/channels/{name}/test`,{path:{name:e},body:n.current})
;return n.current={phrase:t.phrase,since:t.since},i.value+=1,t},e)
,o=i.value>lt
,s=!!a.data.value?.problem&&!a.problem.value&&!o
;return v(()=>s?j(a,ct):void 0,[s]),r(H,{resource:a,children:e=>r(p,{children:[r(`h2`,{children:L(t?`test.email`:`test.send`)}),r(`div`,{class:`channel-phrase`,children:r(R,{text:e.phrase,label:L(`step.test`)})}),r(`p`,{class:`soft`,children:L(`test.help`)}),r(en,{isEmail:t,...e,failed:e.failed||o})]})})}
function en({session:e,sent:t,delivered:n,failed:i,problem:a,isEmail:o}){let s=r(`p`,{class:`soft`,children:[r(B,{text:a?.fix??``}),` `,o&&!e&&L(`test.emailHint`)]})
;return r(p,{children:[r(`div`,{class:`admin-rows`,role:`status`,children:[e&&r(Z,{state:`passed`,children:L(`test.received`)}),t&&r(Z,{state:`passed`,children:L(`test.sent`)}),n&&r(Z,{state:`passed`,children:L(`test.delivered`)}),a&&!i&&r(Z,{state:`pending`,children:L(t?`test.delivering`:e?`test.sending`:`test.waiting`)}),a&&i&&r(Z,{state:`failed`,children:[r(B,{text:a.text}),s]}),!a&&r(b,{children:[r(`b`,{children:L(`test.passed`)}),` `,!n&&L(`test.noReceipts`)]})]}),a&&!i&&r(`details`,{children:[r(`summary`,{children:L(`test.stuck`)}),s]})]})}
var tn=[`account`,`connect`,`templates`,`test`,`service`]
;function nn({stored:t,values:n,status:i}){let a=y().find(t)!==void 0
,o=g(null)
,[l,u]=[I(n.kind),!t.base]
,d=tn.filter(e=>e!==`templates`||l===`whatsapp`)
,f=!u&&d.find(t=>t===e.value.step)||`account`
,m=d[d.indexOf(f)+1]
;v(()=>{u&&s({step:`connect`})
},[u,e.value.step]);
let h=e=>{s({step:e},{step:!0}),o.current?.focus()
}
;return r(p,{children:[r(`ol`,{class:`channel-steps`,"aria-label":L(`steps`),children:d.map((e,t)=>r(`li`,{children:r(`button`,{type:`button`,"aria-current":e===f&&`step`,disabled:u&&t>0,onClick:()=>h(e),children:[r(`span`,{"aria-hidden":`true`,children:t+1}),L(`step.${e}`)]})},e))}),r(`section`,{class:`channel-step`,"aria-label":L(`step.${f}`),tabIndex:-1,ref:o,children:[f===`account`&&i,f===`account`&&r(et,{stored:t,values:n,provider:l}),a&&(f===`connect`||f===`test`)&&r(b,{children:L(`unapplied`)}),f===`connect`&&r(nt,{name:t.name,provider:l,onEdit:()=>h(`account`)}),f===`templates`&&r(ot,{stored:t,values:n}),f===`test`&&r(ut,{name:t.name,isEmail:l===`email`}),f===`service`&&r(at,{channel:t.name,name:String(n.service)}),u?r(`p`,{class:`soft`,children:L(`applyFirst`)}):m&&r(c,{primary:!a,onClick:()=>h(m),children:L(`next`,{step:L(`step.${m}`)})})]})]})}
export{nn as default};