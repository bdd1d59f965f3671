import{Bt as e,C as t,Cn as n,En as r,Kt as i,Pr as a,Tt as o,Wr as s,ai as c,ci as l,cn as u,di as d,ei as f,ft as p,ii as m,ni as h,pt as g,qr as _,qt as v,ri as y,si as b,ui as x,vt as S,xn as C,zr as w,zt as T}from"./shared.js";import{$ as E,B as D,J as O,K as k,L as A,O as j,Q as M,U as N,V as P,W as ee,Y as te,Z as F,_ as ne,a as re,c as ie,d as ae,et as I,f as oe,h as se,k as ce,l as le,m as ue,o as de,ot as L,p as et,q as R,r as tt,rt as z,s as B,t as V,tt as nt,ut as H,z as U}from"./words.js";import{c as rt,n as it,s as at,t as ot}from"./Prose.js";import{t as st}from"./Fold.js";import{a as ct,t as lt}from"./Link.js";var W=x({section:``,isNew:!1,errors:[],warnings:[]})
;function G(e,t,n){let r=t.join(`.`)
;return e.filter(({key:e=``})=>{let t=e===`password`&&r===`password_hash`?r:e.replaceAll(`"`,``)
;return t===r||n&&t.startsWith(`${r}.`)})}
var K=(e,t)=>e.includes(t)?e.filter(e=>e!==t):[...e,t]
;function q({schema:e,base:t,onChange:n},r){let i=D(e)
;z(r,O(t??i))?n(t):n(r.length===0&&i===void 0?void 0:r)
}
function J({checked:e,onToggle:t,children:n}){return r(`label`,{class:`admin-check`,children:[r(`input`,{type:`checkbox`,checked:e,onChange:t}),r(`span`,{dir:`auto`,children:n})]})}
function Y({label:e,onRemove:t}){return r(o,{bare:!0,small:!0,icon:T,iconLabel:H(`form.removeLabel`,{label:e}),onClick:({currentTarget:e})=>{let n=e.closest(`.admin-field`)
;t(),requestAnimationFrame(()=>{document.activeElement===document.body&&[...n?.querySelectorAll(`input, button, select`)??[]].pop()?.focus()
})
}})}
function ut(e){let{schema:t,path:n,value:i}=e
,a=O(i??D(t)).map(e=>String(e).trim().toLowerCase())
,o=e=>n[0]===`identify`&&a.includes(e)?` (${a.indexOf(e)+1})`:``
;return r(`div`,{class:`admin-checks`,children:U(P(t)).map(t=>r(J,{checked:a.includes(t),onToggle:()=>q(e,K(a,t)),children:V(t)+o(t)},t))})}
function dt(e){let{schema:t,path:n,value:i,label:a}=e
,o=O(i??D(t))
,s=_(o)
,c=e=>e.filter(e=>e!==``)
,l=z(c(s.value),o)?s.value:o
,u=t=>{s.value=t,q(e,c(t))
}
;return r(`div`,{class:`admin-rows`,children:(l.at(-1)===``?l:[...l,``]).map((e,i)=>r(`div`,{class:`row`,children:[r(Q,{schema:P(t),path:[...n,String(i+1)],value:e,base:void 0,label:a,required:!1,input:{"aria-label":H(`form.item`,{label:a,number:i+1})},onChange:e=>u(l.toSpliced(i,1,e??``))}),e!==``&&r(Y,{label:String(e),onRemove:()=>u(l.toSpliced(i,1))})]},i))})}
function en({schema:e,path:t,value:n,base:i,label:a,onChange:s}){let c=P(e)
,l=c[`x-kind`]===`table`
,d=_(``)
,f=d.value.trim()
,p=(e,t)=>{let r=L(n,e,t)
;s(M(r)&&!z(i,{})?void 0:r)
}
,m=f!==``&&F(n,f)===void 0
,h=()=>{m&&(p(f,l?{}:``),d.value=``)
}
;return r(`div`,{class:`admin-rows`,children:[Object.entries(te(n)).map(([e,n])=>{let a={schema:c,path:[...t,e],value:n,base:F(i,e)}
;return l?r(X,{title:e,onRemove:()=>p(e,void 0),children:r($,{...a,onChange:t=>p(e,t)})},e):r(`div`,{class:`row`,children:[r(`span`,{class:`map-key`,dir:`auto`,children:e}),r(Q,{...a,label:e,required:!0,input:{"aria-label":e},onChange:t=>p(e,t??``)}),r(Y,{label:e,onRemove:()=>p(e,void 0)})]},e)}),r(`div`,{class:`row`,children:[r(`input`,{class:`field`,dir:`auto`,"aria-label":H(`form.newName`,{label:a}),value:d.value,onInput:({currentTarget:e})=>d.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&h()}),r(o,{icon:u,"aria-label":H(`form.addTo`,{label:a}),onClick:h,children:H(`form.add`)})]})]})}
function tn(e){let{schema:t,path:n,value:i,base:a,label:s}=e
,c=O(i)
,l=e=>c.toSpliced(e-1,2,...c.slice(e-1,e+1).reverse())
;return r(`div`,{class:`admin-rows`,children:[c.map((i,o)=>r(X,{title:H(`form.item`,{label:s,number:o+1}),onRemove:()=>q(e,c.toSpliced(o,1)),onMoveUp:o>0?()=>q(e,l(o)):void 0,children:r($,{schema:P(t),path:[...n,String(o+1)],value:i,base:O(a)[o],onChange:t=>q(e,c.with(o,t))})},o)),c.length<(t.maxItems??1/0)&&r(o,{icon:u,"aria-label":H(`form.addTo`,{label:s}),onClick:()=>q(e,[...c,{}]),children:H(`form.add`)})]})}
function X({title:e,onRemove:t,onMoveUp:n,children:i}){return r(`div`,{class:`admin-item`,role:`group`,"aria-label":e,children:[r(`div`,{class:`row`,children:[r(`b`,{class:`grow cut`,dir:`auto`,children:e}),n&&r(o,{bare:!0,small:!0,icon:C,iconLabel:H(`form.moveUp`,{label:e}),onClick:n}),r(Y,{label:e,onRemove:t})]}),i]})}
function nn({schema:e,path:t,value:n,label:i,input:o,onChange:s}){let c=nt(n)?n:L({},``,n)
,l=_([])
,u=[...new Set([...l.value,...Object.keys(c)])].filter(Boolean).sort()
,d=(e,t)=>{let n=L(c,e,t||void 0)
;s(Object.keys(n).some(Boolean)?n:n[``])
}
,f=(e,n)=>r(`textarea`,{...n,class:`field`,rows:t.at(-1)===`label`||t.at(-1)===`headline`?1:2,dir:`auto`,value:String(F(c,e)??``),onInput:({currentTarget:t})=>{l.value=u,d(e,t.value)
}})
;return r(`div`,{class:`admin-rows`,children:[f(``,{...o,placeholder:typeof e.default==`string`?e.default:``}),u.map(e=>r(`div`,{class:`row`,children:[r(`span`,{class:`map-key`,children:a(e)}),f(e,{lang:e,"aria-label":H(`form.translation`,{label:i,language:a(e)})})]},e)),r(`select`,{class:`field fit quiet`,"aria-label":H(`form.translateLabel`,{label:i}),value:``,onChange:({currentTarget:e})=>l.value=[...u,e.value],children:[r(`option`,{value:``,children:H(`form.translate`)}),w.filter(e=>!u.includes(e)).map(e=>r(`option`,{value:e,children:a(e)},e))]})]})}
var Z=[`mon`,`tue`,`wed`,`thu`,`fri`,`sat`,`sun`]
,rn=`(${Z.join(`|`)})`
,an=RegExp(`^${rn}(?:-${rn})? (\\d\\d:\\d\\d)?-(\\d\\d:\\d\\d)?$`)
;function on(e){let t=Z.map(()=>[])
;for(let n
 of e){let e=an.exec(n.trim().toLowerCase().replace(/^24\/7$/,`mon-sun 00:00-24:00`))
;if(!e)return;let[,r=``,i=r,a=``,o=``]=e
,s=Z.indexOf(r)
,c=(Z.indexOf(i)-s+7)%7+1
;for(let e=s
;e<s+c;e+=1)t[e%7]?.push({from:a,to:o===`24:00`?`00:00`:o})
}return t}
function sn(e){let t=e.map(e=>e.map(({from:e,to:t})=>`${e}-${t===`00:00`?`24:00`:t}`))
;return t.flatMap((e,n)=>{let r=n=>t[n]?.join()===e.join()
;if(r(n-1))return[];let i=n
;for(;r(i+1);)i+=1;
return e.map(e=>`${Z[n]}${i>n?`-${Z[i]}`:``} ${e}`)})}
var cn={from:`09:00`,to:`17:00`}
,ln=e=>new Intl.DateTimeFormat(s.value,{weekday:`long`}).format(new Date(2024,0,1+e))
;function un(t){let n=on(O(t.value).map(String))
,i=f(()=>n!==void 0,[])
;if(!n||!i)return r(dt,{...t});let a=e=>q(t,sn(e))
;return r(`div`,{class:`admin-week`,children:[n.map((e,t)=>r(dn,{name:ln(t),ranges:e,onChange:e=>a(n.with(t,e))},t)),r(`div`,{class:`row wrap`,children:[r(o,{small:!0,icon:e,onClick:()=>a(n.map((e,t)=>t<5?n[0]??[]:e)),children:H(`hours.copy`)}),r(o,{small:!0,onClick:()=>a(n.map(()=>[{from:`00:00`,to:`00:00`}])),children:H(`hours.always`)})]})]})}
function dn({name:e,ranges:t,onChange:n}){let i=(i,a,o)=>r(`input`,{type:`time`,class:`field fit`,"aria-label":H(`hours.${o}`,{day:a===0?e:`${e} ${a+1}`}),value:i[o],onInput:({currentTarget:e})=>n(t.with(a,{...i,[o]:e.value}))})
,a={from:t.at(-1)?.to??``,to:``}
;return r(`div`,{class:`weekday`,children:[r(J,{checked:t.length>0,onToggle:()=>n(t.length>0?[]:[cn]),children:e}),r(`div`,{class:`admin-rows`,children:[t.length===0&&r(`span`,{class:`soft closed`,children:H(`hours.closed`)}),t.map((s,c)=>r(`div`,{class:`row wrap`,children:[i(s,c,`from`),`–`,i(s,c,`to`),c===0?r(o,{bare:!0,small:!0,icon:u,iconLabel:H(`hours.add`,{day:e}),onClick:()=>n([...t,a])}):r(Y,{label:`${e} ${c+1}`,onRemove:()=>n(t.toSpliced(c,1))}),s.to&&s.to<=s.from&&r(`span`,{class:`soft small-text`,children:H(s.to===`00:00`?`hours.midnight`:`hours.nextDay`)})]},c))]})]})}
function er(e){let t=O(e.value).map(String)
,n=_(``)
,i=()=>{n.value&&q(e,[...new Set([...t,n.value])].sort()),n.value=``
}
;return r(`div`,{class:`admin-rows`,children:[r(`ul`,{class:`admin-checks`,children:t.map(n=>r(`li`,{class:`chip`,children:[n,r(Y,{label:n,onRemove:()=>q(e,t.toSpliced(t.indexOf(n),1))})]},n))}),r(`div`,{class:`row`,children:[r(`input`,{type:`date`,class:`field fit`,"aria-label":H(`hours.date`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&i()}),r(o,{icon:u,"aria-label":H(`form.addTo`,{label:e.label}),onClick:i,children:H(`form.add`)})]})]})}
var tr=[`tls`,`starttls`,`none`]
,nr={imap:{tls:`993`,starttls:`143`,none:`143`},smtp:{tls:`465`,starttls:`587`,none:`25`}}
;function rr(e,t){if(!t)return{host:``,port:``,encryption:e===`imap`?`tls`:`starttls`};let[,n,r,i=``,a]=/^(\w+):\/\/([^:/@?]+|\[.+\])(?::(\d+))?\/?(?:\?tls=(none|required))?$/.exec(t)??[]
;if(r&&(n!==`smtp`||a))return{host:r,port:i,encryption:n===`${e}s`?`tls`:a===`none`?`none`:`starttls`}}
function ir(e,{host:t,port:n,encryption:r}){let i=t.trim()
;if(!i||/^(\w+:\/\/|file:)/.test(i))return i||void 0;let a={tls:``,starttls:e===`smtp`?`?tls=required`:``,none:`?tls=none`}[r]
,o=n&&!/:\d+$/.test(i)?`${i}:${n}`:i
;return`${e}${r===`tls`?`s`:``}://${o}${a}`}
function ar({path:e,value:t,label:n,input:i,onChange:a}){let s=e[0]===`imap`?`imap`:`smtp`
,c=_(null)
,l=String(t??``)
;if(I(t)){let e=l.replace(/^\(hidden[^)]*\)\s*(\w+:\/\/)?/,``)
;return r(`div`,{class:`row`,children:[r(`input`,{...i,class:`field stored`,readOnly:!0,value:e||H(`secret.stored`)}),r(o,{"aria-label":H(`secret.replaceLabel`,{label:n}),onClick:()=>a(void 0),children:H(`secret.replace`)})]})}let u=rr(s,l)??{host:l,port:``,encryption:`starttls`}
,d=c.value&&c.value.value===t?c.value.server:u
,f=e=>{let t={...d,...e}
;c.value={server:t,value:ir(s,t)},a(c.value.value)
}
,p=e=>f({port:e,encryption:[`tls`,`starttls`].find(t=>nr[s][t]===e)??d.encryption})
;return r(`div`,{class:`admin-rows`,children:[r(`input`,{...i,class:`field`,autocomplete:`off`,spellcheck:!1,placeholder:`${s}.example.com`,value:d.host,onInput:({currentTarget:e})=>f({host:e.value})}),d.host!==t&&r(`div`,{class:`row wrap`,children:[r(`span`,{"aria-hidden":`true`,children:H(`mail.port`)}),r(`input`,{class:`field short`,inputMode:`numeric`,"aria-label":`${n}: ${H(`mail.port`)}`,placeholder:nr[s][d.encryption],value:d.port,onInput:({currentTarget:e})=>p(e.value.replace(/\D/g,``))}),r(`select`,{class:`field fit`,"aria-label":`${n}: ${H(`mail.encryption`)}`,value:d.encryption,onChange:({currentTarget:e})=>f({encryption:tr[e.selectedIndex]??`tls`}),children:tr.map(e=>r(`option`,{value:e,children:H(`mail.${e}`)},e))})]})]})}
function or({value:e,input:t,onChange:n}){let i=new Date(String(e))
,a=new Date(i.getTime()-i.getTimezoneOffset()*6e4)
;return r(`input`,{...t,type:`datetime-local`,class:`field fit`,max:`9999-12-31T00:00`,value:a.toJSON()?.slice(0,16)??``,onInput:({currentTarget:e})=>n(new Date(e.value).toJSON()?.replace(`.000`,``))})}
function sr({value:e,input:t,onChange:n}){let i=y(null)
,a=`[${H(`mail.agent`)}]`
,s=()=>n(i.current?.value.replaceAll(a,`{{ agent }}`)||void 0)
,c=()=>{i.current?.setRangeText(a,i.current.selectionStart,i.current.selectionEnd,`end`),i.current?.focus(),s()
}
;return r(`div`,{class:`admin-rows`,children:[r(`textarea`,{...t,ref:i,class:`field`,dir:`auto`,rows:4,value:String(e??``).replace(/\{\{( agent |agent)\}\}/g,a),onInput:s}),r(o,{small:!0,onClick:c,children:H(`mail.agent`)})]})}
var cr=200
;function lr({label:e,onSearch:t}){let n=y(void 0)
;return b(()=>()=>clearTimeout(n.current),[]),r(`input`,{type:`search`,class:`field`,dir:`auto`,"aria-label":e,placeholder:e,onInput:({currentTarget:{value:e}})=>{clearTimeout(n.current),n.current=setTimeout(()=>t(e.trim()),cr)
}})}
var ur=20
,dr=[1,2,3,4,5]
;function ei(e,t,n){let i=ct()
,a=_(``)
,o=g(()=>ce(e,{q:a.peek(),limit:ur}),e,`${ne} ${a}`)
,s=f(()=>t,[])
,{entries:c=[],built_in:u=[],total:d=0}=o.data.value??{}
,p=i.entries.value.filter(t=>t.section===e)
,m=(t,n)=>({name:t,label:tt({section:e,name:t,values:n})})
,v=h(W)
,y=t=>v.section===e&&v.name===t
,b=[...u.map(e=>m(e)),...c.map(({name:e,values:t})=>m(e,t)),...p.map(({name:e,values:t})=>m(e,t))].filter(({name:e})=>!y(e)&&!p.some(t=>t.name===e&&!t.values))
,x=new Map(b.map(e=>[e.name,e]))
,C=[...new Set([...s,...x.keys(),...t])].map(e=>x.get(e)??m(e))
,w=e=>C.some(t=>t!==e&&t.label===e.label)
,T=C.map(e=>w(e)?{...e,label:`${e.label} (${e.name})`}:e)
,E=o.data.value!==null&&T.length===0&&!a.value
;return{options:T,search:r(l,{children:[(d>ur||a.value)&&r(l,{children:[r(lr,{label:H(`reference.search`,{label:n}),onSearch:e=>a.value=e}),r(`span`,{class:`soft small-text`,role:`status`,children:H(`reference.found`,{shown:c.length,count:d})})]}),E&&r(`p`,{class:`soft`,children:[H(`reference.none`),` `,r(lt,{to:{section:e},children:ae(e)})]}),r(S,{text:o.problem.value?re(o.problem.value.details):``})]}),isNone:E}}
function ti({schema:e,value:t,label:n,required:i,input:a,onChange:o,noneLabel:s}){let{options:c,search:l,isNone:u}=ei(e[`x-section`]??``,O(t).map(String),n)
;return r(`div`,{class:`admin-rows`,children:[r(`select`,{...a,class:`field`,value:String(t??``),onChange:({currentTarget:e})=>o(e.value||void 0),children:[r(`option`,{value:``,children:s??H(i?`form.choose`:`form.none`)}),c.map(({name:e,label:t})=>r(`option`,{value:e,children:t},e))]}),!(s&&u)&&l]})}
function ni(e){let{schema:t,value:n,label:i}=e
,a=O(n??D(t)).map(String)
,{options:o,search:s}=ei(P(t)[`x-section`]??``,a,i)
;return r(`div`,{class:`admin-rows`,children:[s,r(`div`,{class:`admin-checks`,children:o.map(({name:t,label:n})=>r(J,{checked:a.includes(t),onToggle:()=>q(e,K(a,t)),children:n},t))})]})}
function ri({value:e,base:t,label:n,onChange:i}){let{options:a,search:o}=ei(`skill`,Object.keys(te(e)),n)
,s=(n,r)=>{let a=L(e,n,r)
;i(M(a)&&!z(t,{})?void 0:a)
}
;return r(`div`,{class:`admin-rows`,children:[o,a.map(({name:t,label:n})=>{let i=F(e,t)
;return r(`div`,{class:`row skill`,children:[r(J,{checked:i!==void 0,onToggle:()=>s(t,i===void 0?1:void 0),children:n}),i!==void 0&&r(`select`,{class:`field fit`,"aria-label":H(`skill.levelOf`,{skill:n}),value:String(Number(i)),onChange:({currentTarget:e})=>s(t,Number(e.value)),children:dr.map(e=>r(`option`,{value:e,children:H(`skill.level`,{level:e})},e))})]},t)})]})}
var ii=[`created`,`message`,`queued`,`assigned`,`joined`,`left`,`closed`,`concluded`,`note`]
;function ai({schema:e,path:t,value:n,base:i,input:a,onChange:o}){let s=c()
,u=e[`x-kind`]===`integer`
,d=t[0]===`zone`?Intl.supportedValuesOf(`timeZone`):t[0]===`events`?ii:[]
,f={...a,class:`field ${u?`short`:``}`,dir:`auto`,value:String(n??``),placeholder:String(e.default??``),onInput:({currentTarget:{value:e}})=>o(u&&/^(0|-?[1-9]\d{0,14})$/.test(e)?Number(e):e||void 0)}
;return t.at(-1)===`parameters`?r(`textarea`,{rows:10,spellcheck:!1,...f}):[`prompt`,`signature`,`text`].includes(t.at(-1)??``)||String(i).includes(`
`)?r(`textarea`,{rows:4,...f}):d.length===0?r(`input`,{autocomplete:`off`,...f}):r(l,{children:[r(`input`,{autocomplete:`off`,list:s,...f}),r(`datalist`,{id:s,children:d.map(e=>r(`option`,{value:e},e))})]})}
function oi({schema:e,value:t,base:n,input:i,onChange:a}){return e.default===void 0?r(`select`,{...i,class:`field`,value:t===void 0?``:String(R(t)),onChange:({currentTarget:e})=>a(e.value?R(e.value):void 0),children:[r(`option`,{value:``,children:H(`form.default`)}),r(`option`,{value:`true`,children:H(`value.yes`)}),r(`option`,{value:`false`,children:H(`value.no`)})]}):r(`input`,{...i,type:`checkbox`,class:`toggle`,checked:R(t??e.default),onChange:({currentTarget:{checked:t}})=>a(t===R(n??e.default)?n:t)})}
function si({schema:e,value:t,base:n,required:i,input:a,onChange:o}){let s=t=>String(t??e.default??``).trim().toLowerCase()
;return r(`select`,{...a,class:`field`,value:s(t),onChange:({currentTarget:{value:e}})=>o(e===s(n)?n:e||void 0),children:[e.default===void 0&&r(`option`,{value:``,children:H(i?`form.choose`:`form.default`)}),U(e).map(e=>r(`option`,{value:e,children:V(e)},e))]})}
function ci({schema:e,path:t,value:n,label:i,input:a,onChange:o}){let s=ue(e[`x-kind`])
,c=et(e.default,s)
,l=_(null)
,u=et(n,s)
,d=/keep$|period$/.test(t.at(-1)??``)
,{text:f,unit:p}=l.value&&l.value.value===n?l.value:{text:String(u?.count??n??``),unit:(u??c)?.unit??s[d?0:2]}
,m=s.filter((e,t)=>e===p||A.value||t<(d?2:4))
,h=(e,t)=>{l.value={text:e,unit:t,value:se(e,t,s)},o(l.value.value)
}
;return r(`div`,{class:`row`,children:[r(`input`,{...a,class:`field short`,inputMode:`decimal`,autocomplete:`off`,value:f,placeholder:c?.unit===p?String(c.count):``,onInput:({currentTarget:e})=>h(e.value,p)}),r(`select`,{class:`field fit`,"aria-label":H(`form.unit`,{label:i}),value:p.symbol,onChange:({currentTarget:e})=>h(f,m[e.selectedIndex]??p),children:m.map(({symbol:e,name:t})=>r(`option`,{value:e,children:de(t,5).find(({type:e})=>e===`unit`)?.value},e))})]})}
function li(e){let{schema:t,value:n,base:i,onChange:a}=e
,[o=``]=U(t.anyOf?.[1])
,s=e=>String(e).trim().toLowerCase()===o
;return r(`div`,{class:`row wrap`,children:[r(ci,{...e,schema:{...t.anyOf?.[0],default:t.default},value:s(n)?void 0:n}),r(`label`,{class:`admin-check`,children:[r(`input`,{type:`checkbox`,checked:s(n),onChange:({currentTarget:{checked:e}})=>a(e?o:s(i)?void 0:i)}),V(o)]})]})}
var ui=()=>`whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))))}`
;function di({schema:e,path:t,value:n,base:a,label:s,required:c,input:l,onChange:u}){let d=y(null)
,f=_(!1)
,p=_(!1)
;if(m(()=>{f.value&&d.current?.querySelector(`.field`)?.focus()
},[f.value]),I(n)&&!f.value){let e=String(n).replace(/^\(hidden[^)]*\)\s*/,``)
;return r(`div`,{class:`row`,children:[r(`input`,{...l,class:`field stored`,readOnly:!0,value:e?`${e}/…`:H(`secret.stored`)}),r(o,{"aria-label":H(`secret.replaceLabel`,{label:s}),onClick:()=>f.value=!0,children:H(`secret.replace`)}),!c&&r(o,{bare:!0,"aria-label":H(`form.removeLabel`,{label:s}),onClick:()=>u(void 0),children:H(`form.remove`)})]})}let h=e.description??``
,g=/\bPEM\b|JSON key|\.p8/.test(h)
,b=g||E(n)||[`url`,`upstream`].includes(t.at(-1)??``)
,x={...l,class:`field`,spellcheck:!1,value:I(n)?``:String(n??``),placeholder:I(n)?H(`secret.unchanged`):``,onInput:({currentTarget:e})=>u(e.value||(f.value?a:void 0))}
,S=()=>{p.value=!0,u(ui())
}
;return r(`div`,{class:`row`,ref:d,children:[g?r(`textarea`,{rows:3,...x}):b||p.value?r(`input`,{autocomplete:`off`,...x}):r(`input`,{type:`password`,autocomplete:`new-password`,...x}),!b&&r(o,{bare:!0,icon:p.value?v:i,iconLabel:H(p.value?`secret.hide`:`secret.show`),onClick:()=>p.value=!p.value}),h.includes(`whsec_`)&&r(o,{onClick:S,children:H(`secret.generate`)})]})}
function ea(e){let{schema:t,value:n,base:i,label:a,input:s,onChange:c}=e
,l=O(n)
,u=O(i)
,f=l.length>0?l:[``]
;return r(`div`,{class:`admin-rows`,children:[f.map((n,r)=>d(di,{...e,key:f.length-r,schema:{...P(t),description:t.description},value:n,base:u[r-(f.length-u.length)],required:e.required&&f.length===1,label:r===0?a:H(`secret.previous`,{label:a}),input:r===0?s:{"aria-label":H(`secret.previous`,{label:a})},onChange:e=>{let t=e===void 0?f.toSpliced(r,1):f.with(r,e)
;c(t.length>1||Array.isArray(i)?t:t[0])
}})),u.length===1&&l.length===1&&r(o,{small:!0,onClick:()=>c([``,...u]),children:H(`secret.rotate`)})]})}
function ta({value:e,onChange:t}){let n=ct()
,{busy:i,error:a,run:s}=p(re)
,c=e===void 0?`key.none`:I(e)?`key.stored`:`key.new`
;return r(`div`,{class:`admin-rows`,children:[r(`p`,{role:`status`,children:H(c)}),r(o,{disabled:i.value,onClick:()=>void s(async()=>t(await n.generateKey())),children:H(`key.generate`)}),r(S,{text:a.value})]})}
function na(e,t){return t.at(-1)===`key_sha256`?!1:N(e)||![`list`,`map`,`named`,`tables`].includes(e[`x-kind`]??``)}
function Q(e){let{section:t,controls:n}=h(W)
,{schema:i,path:a}=e
,o=n?.[a.join(`.`)]
;if(o)return r(o,{...e});let s=`${t}.${a.join(`.`)}`
;if(s===`hours.open`)return r(un,{...e});if(s===`hours.closed`)return r(er,{...e});if(s===`key.key_sha256`)return r(ta,{...e});if([`mail.smtp`,`channel.smtp`,`channel.imap`].includes(s))return r(ar,{...e});if(s===`channel.since`)return r(or,{...e});if(s===`channel.signature`)return r(sr,{...e});if(N(i))return i[`x-kind`]===`list`?r(ea,{...e}):r(di,{...e});switch(i[`x-kind`]){case`boolean`:return r(oi,{...e});case`choice`:return r(si,{...e});case`duration`:case`size`:return r(ci,{...e});case`either`:return r(li,{...e});case`localized`:return r(nn,{...e});case`reference`:return r(ti,{...e});case`list`:return r(ra,{...e});case`map`:return a.at(-1)===`skills`?r(ri,{...e}):r(en,{...e});case`named`:return r(en,{...e});case`tables`:return r(tn,{...e});default:return r(ai,{...e})}}
function ra(e){let t=P(e.schema)[`x-kind`]
;return r(t===`reference`?ni:t===`choice`?ut:dt,{...e})}
var ia=`basics`
,aa=`advanced`
,oa=8
,sa=256
;function ca(e,t){let n=e[`x-groups`]
,r=!n||t.length<=oa
,i=({name:t})=>t===e[`x-tag`]
,a=e=>r||e.required||i(e)?ia:e.schema[`x-group`]??aa
,o=e=>i(e)?-1:e.schema[`x-position`]??sa
,s=t.toSorted((e,t)=>o(e)-o(t))
;return[...new Set([ia,...n??[],aa])].map(e=>({name:e,keys:s.filter(t=>a(t)===e)})).filter(e=>e.keys.length>0)}
function la(e,t){let n=({schema:e})=>!e[`x-secret`]&&![`secret`,`localized`,`named`,`table`,`tables`].includes(e[`x-kind`]??``)
;return ca(e,t).flatMap(e=>e.keys.filter(({schema:t})=>e.name===`basics`||t[`x-kind`]===`reference`)).filter(e=>!e.ofVariant&&n(e)&&![`title`,`nick`,`email`].includes(e.name)).slice(0,4)}
function ua(e,n){let{section:r,field:i=``}=t.value
;return r===e&&`${i}.`.startsWith(`${n.join(`.`)}.`)&&t.value}
function $({schema:e,path:t,value:n,base:i,only:a,onChange:o}){let{section:s,isNew:c,errors:l}=h(W)
,u=ee(e,n)
,d=({name:e})=>G(l,[...t,e],!0).length>0
,f=({name:t})=>t===`url`&&k(e,n)?.title===`knowledge`
,p=e=>a?a.includes(e.name):!(ie(s,[...t,e.name])||f(e))||d(e)
,m=(t,r)=>{let i=L(n,t,r)
;o((k(e,i)===k(e,n)?[]:u.filter(e=>e.ofVariant&&e.name!==t)).reduce((e,t)=>L(e,t.name,void 0),i))
}
,g=({name:a,schema:o,required:s},c,l)=>r(ro,{schema:a===e[`x-tag`]?da(o,k(e,n)):o,path:[...t,a],value:F(n,a),base:F(i,a),required:s,isAlone:l.length===1,onChange:e=>m(a,e)},a)
,_=({name:e})=>!c&&!z(F(n,e),F(i,e))
,v=({name:e,keys:n})=>{let i=n.map(e=>ua(s,[...t,e.name])).find(Boolean)
,a=n.map(e=>le(s,[...t,e.name])).filter(t=>t!==B(e))
,o=i||n.find(d)?.name||n.some(_)||e===`appearance`
;return r(st,{title:B(e),summary:a.join(` · `),reveal:o,children:r(`div`,{class:`admin-fields`,children:n.map(g)})},`#${e}`)}
,y=ca(e,u.filter(p))
;return r(`div`,{class:`admin-fields`,children:y.flatMap(e=>e.name===`basics`?e.keys.map(g):v(e))})}
var da=(e,t)=>({...e,"x-description":t?.[`x-description`]})
;function eo({id:e,schema:t,path:i,hasFields:a}){let{section:o,name:s,errors:c,warnings:l}=h(W)
,u=G([...c,...l],i,!a)
;return r(`div`,{id:e,class:`admin-notes`,children:[rt(u).map(e=>r(`p`,{class:c.includes(e)?`error`:`warning`,children:[r(n,{size:`small`}),r(it,{text:e.message,section:o,name:s,path:i})]},e.message)),r(ot,{section:o,path:i,schema:t}),u.some(at)&&r(`p`,{class:`soft`,children:H(`secret.plain`)}),(t[`x-level`]??0)>j.value&&r(`p`,{children:H(`form.level`,{level:t[`x-level`]??0})})]})}
var to
;for(let e
 of[`keydown`,`pointerdown`,`input`])addEventListener(e,()=>to=t.peek(),!0);
function no(e){let t=y(null)
;return b(()=>{let n=t.current
;e&&e!==to&&n&&!n.querySelector(`.linked`)&&(n.scrollIntoView({block:n.offsetHeight>innerHeight/2?`start`:`center`}),(n.querySelector(`input, select, textarea, button`)??n).focus({preventScroll:!0}))
},[e]),t}
function ro({isAlone:e,...t}){let{section:n,isNew:i,errors:a,inherited:o}=h(W)
,s=F(o,t.path.join(`.`))
,l=s===void 0?t:{...t,schema:{...t.schema,default:s}}
,{schema:u,path:d,value:f,base:p,required:m,onChange:g}=l
,_=c()
,v=ua(n,d)
,y=no(v)
,b=le(n,d)
,x=u[`x-kind`]
,S=!z(f,p)
,C=x===`table`||x===`tables`||x===`named`
,w=G(a,d,!0).length>0
,T=r(eo,{id:`${_}-notes`,schema:u,path:d,hasFields:C})
;if(x===`table`){let t=r($,{...l,onChange:e=>g(M(e)&&!z(p,{})?void 0:e)})
;return r(`div`,{ref:y,children:e?t:r(st,{title:b,reveal:v||S||w,children:[T,t]})})}let E=na(u,d)
,D=E?`label`:`span`
,O={"aria-describedby":`${_}-notes`}
,k=E?{}:{role:`group`,"aria-labelledby":`${_}-label`,...O}
,j=S&&!i&&!C
,P=[`admin-field`,C&&`wide`,j&&`changed`,v&&`linked`].filter(Boolean).join(` `)
;return r(`div`,{ref:y,class:P,tabIndex:v?-1:void 0,"data-key":d.join(`.`),...k,children:[r(`div`,{class:e&&b===B(u[`x-group`]??``)&&!A.value?`unseen`:`name`,children:[r(D,{id:`${_}-label`,...E&&{for:_},children:b}),A.value&&r(`code`,{class:`soft`,children:d.at(-1)}),m&&r(`span`,{class:`soft small-text`,children:H(`form.required`)})]}),r(`div`,{children:[r(`div`,{class:`control`,children:r(Q,{...l,label:b,input:{id:_,...O,"aria-invalid":w||void 0}})}),j&&r(`p`,{class:`was`,children:N(u)&&p!==void 0?H(`form.wasSecret`):H(`form.was`,{value:oe(u,p)})}),T]})]})}
export{oi as a,lr as c,nn as d,Y as f,G as g,W as h,na as i,J as l,K as m,la as n,ti as o,q as p,Q as r,ni as s,$ as t,X as u};