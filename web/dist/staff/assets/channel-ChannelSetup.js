import{C as e,Et as t,Hr as n,Kr as r,Mr as i,Wr as a,_t as o,gn as s,gt as c,it as l,k as u,kt as d,lr as f,lt as p,pn as m,qr as h,rt as g,w as _,zn as v}from"./shared.js";import{a as y}from"./Link.js";import{t as b}from"./Notice.js";import{n as x,t as S}from"./EntryForm.js";import{I as C,J as w,U as T,X as E,Z as D,_ as O,a as k,at as A,b as j,g as M,nt as N,r as ee,st as te,t as ne,x as re}from"./words.js";import{t as P}from"./Fold.js";import{n as F,r as I}from"./providers.js";import{n as L}from"./Copy.js";import{t as R}from"./Advice.js";import{c as z,s as B}from"./Fields.js";import{t as V}from"./Loaded.js";var H=[`gmail`,`microsoft`,`other`]
,U=[`oauth_token_url`,`oauth_client_id`,`oauth_client_secret`,`oauth_scope`]
,W=[`smtp`,`from`,`username`,`password`,`connections`,...U]
,G=/^https:\/\/login\.microsoftonline\.com\/([^/]*)\/oauth2\/v2\.0\/token$/
,K={gmail:{values:{imap:`imaps://imap.gmail.com`,smtp:`smtp://smtp.gmail.com:587?tls=required`,authentication_server:`mx.google.com`},asks:[`from`,`password`]},microsoft:{values:{imap:`imaps://outlook.office365.com`,smtp:`smtp://smtp.office365.com:587?tls=required`,microsoft_authentication:!0,connections:1},asks:[`from`,`oauth_client_id`,`oauth_client_secret`]},other:{values:{},asks:[`imap`,`smtp`,`from`,`username`,`password`,`authentication_server`]}}
;function q({label:e,help:t,children:n}){let r=a()
,i={id:r,"aria-describedby":`${r}-notes`}
;return s(`div`,{class:`admin-field`,children:[s(`div`,{class:`name`,children:s(`label`,{for:r,children:e})}),s(`div`,{children:[s(`div`,{class:`control`,children:n(i)}),s(`div`,{id:`${r}-notes`,class:`admin-notes`,children:s(`p`,{class:`soft`,children:t})})]})]})}
function J({stored:e,values:t,keys:n}){let r=y()
,i=e=>Object.keys(e).every(n=>[`smtp`,`connections`].includes(n)||e[n]===t[n])
,a=H.find(e=>i(K[e].values))??`other`
,o=(n=`other`)=>{let i=[...Object.keys(K[a].values),...U,`oauth_refresh_token`,`password`,`authentication_server`,`microsoft_authentication`]
;r.put(e,{...i.reduce((e,t)=>A(e,t,void 0),t),...K[n].values})
}
,c=n=>r.put(e,A(t,`oauth_token_url`,n?`https://login.microsoftonline.com/${n}/oauth2/v2.0/token`:void 0))
,{asks:l}=K[a]
,u=e.base?[]:[...K.other.asks,`microsoft_authentication`]
,d=n=>x(r,e).errors.some(e=>e.key===n)||n in t&&!(n in K[a].values)
,f=n.filter(e=>!l.includes(e)&&(!u.includes(e)||d(e)))
;return s(h,{children:[s(`div`,{class:`admin-fields`,children:[s(q,{label:I(`mailbox.provider`),help:I(`mailbox.${a}.help`),children:e=>s(`select`,{...e,class:`field`,value:a,onChange:({currentTarget:e})=>o(H[e.selectedIndex]),children:H.map(e=>s(`option`,{value:e,children:I(`mailbox.${e}`)},e))})}),a===`microsoft`&&s(q,{label:I(`mailbox.tenant`),help:I(`mailbox.tenant.help`),children:e=>s(`input`,{...e,class:`field`,autocomplete:`off`,value:G.exec(String(t.oauth_token_url))?.[1]??``,onInput:({currentTarget:e})=>c(e.value.replace(/[^\w.-]/g,``))})})]}),s(S,{stored:e,only:l}),!e.base&&j(`mail`)===0&&s(Y,{version:e.version,values:t}),s(S,{stored:e,only:f})]})}
function Y({version:e,values:t}){let n=y()
,a={section:`mail`,name:``,version:e}
,o=t.oauth_refresh_token?void 0:W.reduce((e,n)=>A(e,n,t[n]),{})
,c=i(o!==void 0&&N(n.find(a)?.values,o))
;r(()=>{c.value&&n.put(a,o)
},[JSON.stringify(o)]);
let l=e=>{c.value=e,n.put(a,e?o:void 0)
}
;return o?s(`div`,{class:`admin-fields`,children:s(q,{label:I(`mailbox.share`),help:I(`mailbox.share.help`),children:e=>s(`input`,{...e,type:`checkbox`,class:`toggle`,checked:c.value,onChange:({currentTarget:e})=>l(e.checked)})})}):null}
var ie=[`api_url`,`media_hosts`,`paid`,`upstream`,`share`,`template`]
;function ae({stored:e,values:t,provider:n}){let r=y().find({section:`messaging`,name:``})
,i=y().find({section:`service`,name:String(t.service)})
,a=e=>e!==`kind`&&(n!==`email`||e in t||!ie.includes(e))
,o=T(re(`channel`),t).map(({name:e})=>e)
;return s(h,{children:[n&&s(P,{title:`${ne(n)}: ${I(`guide`)}`,reveal:!e.base,children:s(`ol`,{class:`channel-guide`,children:I(`${n}.guide`).split(`
`).map(e=>s(`li`,{children:e},e))})}),r&&!r.base&&s(S,{stored:r,only:[`public_url`]}),n===`email`&&!C.value?s(J,{stored:e,values:t,keys:o.filter(a)}):s(S,{stored:e,only:C.value?void 0:o.filter(a)}),i&&!i.base&&s(h,{children:[s(`h2`,{children:I(`service.new`,{name:ee(i)})}),s(`p`,{class:`soft`,children:I(`service.about`)}),s(S,{stored:i,only:[`queue`,`hours`,`flow`]})]})]})}
var oe={whatsapp:`meta`,messenger:`meta`,instagram:`meta`,telegram:`telegram`}
,X=(e,t=!1)=>v(`POST /v1/admin/channels/{name}/check`,{path:{name:e},body:{register:t},timeoutMs:M})
;function Z({state:e,children:n}){let r={passed:t,failed:m,pending:d}[e]
;return s(`div`,{class:`channel-check is-${e}`,children:[s(r,{}),s(`div`,{children:[s(`span`,{class:`unseen`,children:[I(e),` `]}),n]})]})}
function se({name:e,provider:t,onEdit:n}){let{data:r,problem:i}=l(()=>X(e),`${e} ${O.value}`)
,{busy:a,error:o,run:u}=g(k)
,[d,f]=[r.value,t&&oe[t]]
,m=a.value||!d&&!i.value
,h=t=>({"aria-disabled":m,onClick:()=>m||u(async()=>r.value=await X(e,t))})
;return s(`div`,{class:`channel-columns`,children:[s(`div`,{children:[s(`h2`,{children:I(`check`)}),s(`div`,{class:`admin-rows`,role:`status`,children:[d?.findings.map(({text:e,fix:t})=>s(Z,{state:t?`failed`:`passed`,children:[s(R,{text:e}),t&&s(`p`,{class:`soft`,children:s(R,{text:t})})]},e)),m&&s(Z,{state:`pending`,children:I(`checking`)})]}),s(p,{text:o.value||(!d&&i.value?k(i.value.details):``)}),s(`div`,{class:`row wrap`,children:[s(c,{...h(!1),children:I(`check.again`)}),d?.usable===!1&&s(c,{onClick:n,children:I(`check.edit`)})]})]}),d?.webhook&&s(`div`,{children:[s(`h2`,{children:I(`webhook`)}),f&&s(`div`,{class:`admin-rows`,children:[s(c,{...h(!0),children:I(`register`)}),s(`p`,{class:`soft`,children:I(`register.${f}`)})]}),f!==`telegram`&&s(Q,{...d.webhook})]})]})}
function Q({url:e,verify_token:t,fields:n,instructions:r}){let i=[[I(`webhook.url`),e],[I(`webhook.token`),t],[I(`webhook.fields`),n.join(`, `)]]
;return s(h,{children:[s(`p`,{children:s(R,{text:r})}),i.map(([e,t])=>t&&s(`div`,{class:`labelled`,children:[s(`span`,{class:`soft`,children:e}),s(L,{text:t,label:e})]},e))]})}
var $=30
;function ce(e){let t=l(()=>X(e.stored.name),e.stored.name)
,n=i(``)
;return s(V,{resource:t,children:({usable:t,findings:r,templates:i})=>{if(!t)return s(b,{kind:`error`,children:s(R,{text:r[0]?.text??``})});let a=i.filter(({name:e,text:t})=>u(`${e} ${f(e)} ${t}`).includes(u(n.value)))
;return s(h,{children:[s(`p`,{children:I(i.length>0?`templates.help`:`templates.none`)}),i.length>$&&s(`div`,{class:`row wrap admin-search`,children:[s(B,{label:I(`templates.search`),onSearch:e=>n.value=e}),s(`span`,{class:`soft`,role:`status`,children:I(`templates.shown`,{shown:Math.min($,a.length),count:i.length})})]}),a.slice(0,$).map(t=>s(le,{...e,template:t},t.key))]})}})}
function le({stored:e,values:t,template:n}){let r=y()
,{name:i,language:a,text:c,parameters:l,header:u}=n
,d=e=>Object.entries(w(e?.template)).find(([e,t])=>(E(t,`name`)??e)===i&&(E(t,`language`)??`en`)===a)
,[p,m]=[d(t),d(e.base)]
,h=(n,i)=>{let a=A(t.template,n,i)
;r.put(e,A(t,`template`,D(a)?void 0:a))
}
,g=()=>{let e=m?.[0]??n.key
;for(let r=2
;E(t.template,e);r+=1)e=`${n.key}-${r}`;
h(e,m?.[1]??{name:i,language:a,text:c,...l.length>0&&{parameters:l},...u&&{header:u}})
}
;return s(`div`,{class:`channel-template`,children:[s(z,{checked:p!==void 0,onToggle:()=>p?h(p[0],void 0):g(),children:[s(`b`,{children:f(i)}),` (`,a.replace(`_`,`-`),`)`]}),s(`p`,{class:`soft`,dir:`auto`,children:c.replace(/\{\{(\d+)\}\}/g,(e,t)=>I(`templates.value`,{number:t}))}),p&&u&&s(o,{label:I(`templates.header`),type:`url`,value:String(E(p[1],`header_url`)??``),onInput:({currentTarget:e})=>h(p[0],A(p[1],`header_url`,e.value||void 0))})]})}
var ue=1e3
,de=600
;function et(e){let t=i(0)
;return s(h,{children:[s(tt,{...e},t.value),s(c,{onClick:()=>t.value+=1,children:I(`test.again`)})]})}
function tt({name:e,isEmail:t}){let a=n({})
,o=i(0)
,c=l(async()=>{let t=await v(`POST /v1/admin/channels/{name}/test`,{path:{name:e},body:a.current})
;return a.current={phrase:t.phrase,since:t.since},o.value+=1,t},e)
,u=o.value>de
,d=!!c.data.value?.problem&&!c.problem.value&&!u
;return r(()=>d?te(c,ue):void 0,[d]),s(V,{resource:c,children:e=>s(h,{children:[s(`h2`,{children:I(t?`test.email`:`test.send`)}),s(`div`,{class:`channel-phrase`,children:s(L,{text:e.phrase,label:I(`step.test`)})}),s(`p`,{class:`soft`,children:I(`test.help`)}),s(nt,{isEmail:t,...e,failed:e.failed||u})]})})}
function nt({session:e,sent:t,delivered:n,failed:r,problem:i,isEmail:a}){let o=s(`p`,{class:`soft`,children:[s(R,{text:i?.fix??``}),` `,a&&!e&&I(`test.emailHint`)]})
;return s(h,{children:[s(`div`,{class:`admin-rows`,role:`status`,children:[e&&s(Z,{state:`passed`,children:I(`test.received`)}),t&&s(Z,{state:`passed`,children:I(`test.sent`)}),n&&s(Z,{state:`passed`,children:I(`test.delivered`)}),i&&!r&&s(Z,{state:`pending`,children:I(t?`test.delivering`:e?`test.sending`:`test.waiting`)}),i&&r&&s(Z,{state:`failed`,children:[s(R,{text:i.text}),o]}),!i&&s(b,{children:[s(`b`,{children:I(`test.passed`)}),` `,!n&&I(`test.noReceipts`)]})]}),i&&!r&&s(`details`,{children:[s(`summary`,{children:I(`test.stuck`)}),o]})]})}
var rt=[`account`,`connect`,`templates`,`test`]
;function it({stored:t,values:i,status:a}){let o=y().find(t)!==void 0
,l=n(null)
,[u,d]=[F(i.kind),!t.base]
,f=rt.filter(e=>e!==`templates`||u===`whatsapp`)
,p=!d&&f.find(e=>e===_.value.step)||`account`
,m=f[f.indexOf(p)+1]
;r(()=>{d&&e({step:`connect`})
},[d,_.value.step]);
let g=t=>{e({step:t},{step:!0}),l.current?.focus()
}
;return s(h,{children:[s(`ol`,{class:`channel-steps`,"aria-label":I(`steps`),children:f.map((e,t)=>s(`li`,{children:s(`button`,{type:`button`,"aria-current":e===p&&`step`,disabled:d&&t>0,onClick:()=>g(e),children:[s(`span`,{"aria-hidden":`true`,children:t+1}),I(`step.${e}`)]})},e))}),s(`section`,{class:`channel-step`,"aria-label":I(`step.${p}`),tabIndex:-1,ref:l,children:[p===`account`&&a,p===`account`&&s(ae,{stored:t,values:i,provider:u}),o&&(p===`connect`||p===`test`)&&s(b,{children:I(`unapplied`)}),p===`connect`&&s(se,{name:t.name,provider:u,onEdit:()=>g(`account`)}),p===`templates`&&s(ce,{stored:t,values:i}),p===`test`&&s(et,{name:t.name,isEmail:u===`email`}),d?s(`p`,{class:`soft`,children:I(`applyFirst`)}):m&&s(c,{primary:!o,onClick:()=>g(m),children:I(`next`,{step:I(`step.${m}`)})})]})]})}
export{it as default};