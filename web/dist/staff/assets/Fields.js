import{Bt as e,C as t,Cn as n,En as r,Ir as i,Kr as a,Kt as o,Tt as s,Vr as c,Yr as l,ai as u,cn as d,fi as f,ft as p,ii as m,li as h,ni as g,oi as _,pi as v,pt as y,qt as b,si as x,ui as S,vt as C,xn as w,zt as T}from"./shared.js";import{$ as E,B as D,D as O,G as k,H as A,I as j,J as M,K as N,O as ee,Q as te,R as P,U as ne,X as F,Z as I,_ as re,a as ie,at as L,c as ae,d as oe,et as se,f as ce,h as le,l as ue,lt as R,m as de,nt as z,o as et,p as tt,q as B,r as nt,s as V,t as H,z as U}from"./words.js";import{c as rt,l as it,n as at,r as ot,t as st}from"./Fold.js";import{a as ct,t as lt}from"./Link.js";var W=f({section:``,isNew:!1,errors:[],warnings:[]})
;function G(e,t,n){let r=t.join(`.`)
;return e.filter(({key:e=``})=>{let t=e===`password`&&r===`password_hash`?r:e.replaceAll(`"`,``)
;return t===r||n&&t.startsWith(`${r}.`)})}
var K=(e,t)=>e.includes(t)?e.filter(e=>e!==t):[...e,t]
;function q({schema:e,base:t,onChange:n},r){let i=U(e)
;z(r,B(t??i))?n(t):n(r.length===0&&i===void 0?void 0:r)
}
function J({checked:e,onToggle:t,children:n}){return r(`label`,{class:`admin-check`,children:[r(`input`,{type:`checkbox`,checked:e,onChange:t}),r(`span`,{dir:`auto`,children:n})]})}
function Y({label:e,onRemove:t}){return r(s,{bare:!0,small:!0,icon:T,iconLabel:R(`form.removeLabel`,{label:e}),onClick:({currentTarget:e})=>{let n=e.closest(`.admin-field`)
;t(),requestAnimationFrame(()=>{document.activeElement===document.body&&[...n?.querySelectorAll(`input, button, select`)??[]].pop()?.focus()
})
}})}
function ut(e){let{schema:t,path:n,value:i}=e
,a=B(i??U(t)).map(e=>String(e).trim().toLowerCase())
,o=e=>n[0]===`identify`&&a.includes(e)?` (${a.indexOf(e)+1})`:``
;return r(`div`,{class:`admin-checks`,children:P(D(t)).map(t=>r(J,{checked:a.includes(t),onToggle:()=>q(e,K(a,t)),children:H(t)+o(t)},t))})}
function dt(e){let{schema:t,path:n,value:i,label:a}=e
,o=B(i??U(t))
,s=l(o)
,c=e=>e.filter(e=>e!==``)
,u=z(c(s.value),o)?s.value:o
,d=t=>{s.value=t,q(e,c(t))
}
;return r(`div`,{class:`admin-rows`,children:(u.at(-1)===``?u:[...u,``]).map((e,i)=>r(`div`,{class:`row`,children:[r(Q,{schema:D(t),path:[...n,String(i+1)],value:e,base:void 0,label:a,required:!1,input:{"aria-label":R(`form.item`,{label:a,number:i+1})},onChange:e=>d(u.toSpliced(i,1,e??``))}),e!==``&&r(Y,{label:String(e),onRemove:()=>d(u.toSpliced(i,1))})]},i))})}
function en({schema:e,path:t,value:n,base:i,label:a,onChange:o}){let c=D(e)
,u=c[`x-kind`]===`table`
,f=l(``)
,p=f.value.trim()
,m=(e,t)=>{let r=L(n,e,t)
;o(I(r)&&!z(i,{})?void 0:r)
}
,h=p!==``&&F(n,p)===void 0
,g=()=>{h&&(m(p,u?{}:``),f.value=``)
}
;return r(`div`,{class:`admin-rows`,children:[Object.entries(M(n)).map(([e,n])=>{let a={schema:c,path:[...t,e],value:n,base:F(i,e)}
;return u?r(X,{title:e,onRemove:()=>m(e,void 0),children:r($,{...a,onChange:t=>m(e,t)})},e):r(`div`,{class:`row`,children:[r(`span`,{class:`map-key`,dir:`auto`,children:e}),r(Q,{...a,label:e,required:!0,input:{"aria-label":e},onChange:t=>m(e,t??``)}),r(Y,{label:e,onRemove:()=>m(e,void 0)})]},e)}),r(`div`,{class:`row`,children:[r(`input`,{class:`field`,dir:`auto`,"aria-label":R(`form.newName`,{label:a}),value:f.value,onInput:({currentTarget:e})=>f.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&g()}),r(s,{icon:d,"aria-label":R(`form.addTo`,{label:a}),onClick:g,children:R(`form.add`)})]})]})}
function tn(e){let{schema:t,path:n,value:i,base:a,label:o}=e
,c=B(i)
,l=e=>c.toSpliced(e-1,2,...c.slice(e-1,e+1).reverse())
;return r(`div`,{class:`admin-rows`,children:[c.map((i,s)=>r(X,{title:R(`form.item`,{label:o,number:s+1}),onRemove:()=>q(e,c.toSpliced(s,1)),onMoveUp:s>0?()=>q(e,l(s)):void 0,children:r($,{schema:D(t),path:[...n,String(s+1)],value:i,base:B(a)[s],onChange:t=>q(e,c.with(s,t))})},s)),c.length<(t.maxItems??1/0)&&r(s,{icon:d,"aria-label":R(`form.addTo`,{label:o}),onClick:()=>q(e,[...c,{}]),children:R(`form.add`)})]})}
function X({title:e,onRemove:t,onMoveUp:n,children:i}){return r(`div`,{class:`admin-item`,role:`group`,"aria-label":e,children:[r(`div`,{class:`row`,children:[r(`b`,{class:`grow cut`,dir:`auto`,children:e}),n&&r(s,{bare:!0,small:!0,icon:w,iconLabel:R(`form.moveUp`,{label:e}),onClick:n}),r(Y,{label:e,onRemove:t})]}),i]})}
function nn({schema:e,path:t,value:n,label:a,input:o,onChange:s}){let u=se(n)?n:L({},``,n)
,d=l([])
,f=[...new Set([...d.value,...Object.keys(u)])].filter(Boolean).sort()
,p=(e,t)=>{let n=L(u,e,t||void 0)
;s(Object.keys(n).some(Boolean)?n:n[``])
}
,m=(e,n)=>r(`textarea`,{...n,class:`field`,rows:t.at(-1)===`label`||t.at(-1)===`headline`?1:2,dir:`auto`,value:String(F(u,e)??``),onInput:({currentTarget:t})=>{d.value=f,p(e,t.value)
}})
;return r(`div`,{class:`admin-rows`,children:[m(``,{...o,placeholder:typeof e.default==`string`?e.default:``}),f.map(e=>r(`div`,{class:`row`,children:[r(`span`,{class:`map-key`,children:i(e)}),m(e,{lang:e,"aria-label":R(`form.translation`,{label:a,language:i(e)})})]},e)),r(`select`,{class:`field fit quiet`,"aria-label":R(`form.translateLabel`,{label:a}),value:``,onChange:({currentTarget:e})=>d.value=[...f,e.value],children:[r(`option`,{value:``,children:R(`form.translate`)}),c.filter(e=>!f.includes(e)).map(e=>r(`option`,{value:e,children:i(e)},e))]})]})}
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
,ln=e=>new Intl.DateTimeFormat(a.value,{weekday:`long`}).format(new Date(2024,0,1+e))
;function un(t){let n=on(B(t.value).map(String))
,i=g(()=>n!==void 0,[])
;if(!n||!i)return r(dt,{...t});let a=e=>q(t,sn(e))
;return r(`div`,{class:`admin-week`,children:[n.map((e,t)=>r(dn,{name:ln(t),ranges:e,onChange:e=>a(n.with(t,e))},t)),r(`div`,{class:`row wrap`,children:[r(s,{small:!0,icon:e,onClick:()=>a(n.map((e,t)=>t<5?n[0]??[]:e)),children:R(`hours.copy`)}),r(s,{small:!0,onClick:()=>a(n.map(()=>[{from:`00:00`,to:`00:00`}])),children:R(`hours.always`)})]})]})}
function dn({name:e,ranges:t,onChange:n}){let i=(i,a,o)=>r(`input`,{type:`time`,class:`field fit`,"aria-label":R(`hours.${o}`,{day:a===0?e:`${e} ${a+1}`}),value:i[o],onInput:({currentTarget:e})=>n(t.with(a,{...i,[o]:e.value}))})
,a={from:t.at(-1)?.to??``,to:``}
;return r(`div`,{class:`weekday`,children:[r(J,{checked:t.length>0,onToggle:()=>n(t.length>0?[]:[cn]),children:e}),r(`div`,{class:`admin-rows`,children:[t.length===0&&r(`span`,{class:`soft closed`,children:R(`hours.closed`)}),t.map((o,c)=>r(`div`,{class:`row wrap`,children:[i(o,c,`from`),`–`,i(o,c,`to`),c===0?r(s,{bare:!0,small:!0,icon:d,iconLabel:R(`hours.add`,{day:e}),onClick:()=>n([...t,a])}):r(Y,{label:`${e} ${c+1}`,onRemove:()=>n(t.toSpliced(c,1))}),o.to&&o.to<=o.from&&r(`span`,{class:`soft small-text`,children:R(o.to===`00:00`?`hours.midnight`:`hours.nextDay`)})]},c))]})]})}
function er(e){let t=B(e.value).map(String)
,n=l(``)
,i=()=>{n.value&&q(e,[...new Set([...t,n.value])].sort()),n.value=``
}
;return r(`div`,{class:`admin-rows`,children:[r(`ul`,{class:`admin-checks`,children:t.map(n=>r(`li`,{class:`chip`,children:[n,r(Y,{label:n,onRemove:()=>q(e,t.toSpliced(t.indexOf(n),1))})]},n))}),r(`div`,{class:`row`,children:[r(`input`,{type:`date`,class:`field fit`,"aria-label":R(`hours.date`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&i()}),r(s,{icon:d,"aria-label":R(`form.addTo`,{label:e.label}),onClick:i,children:R(`form.add`)})]})]})}
var tr=[`tls`,`starttls`,`none`]
,nr={imap:{tls:`993`,starttls:`143`,none:`143`},smtp:{tls:`465`,starttls:`587`,none:`25`}}
;function rr(e,t){if(!t)return{host:``,port:``,encryption:e===`imap`?`tls`:`starttls`};let[,n,r,i=``,a]=/^(\w+):\/\/([^:/@?]+|\[.+\])(?::(\d+))?\/?(?:\?tls=(none|required))?$/.exec(t)??[]
;if(r&&(n!==`smtp`||a))return{host:r,port:i,encryption:n===`${e}s`?`tls`:a===`none`?`none`:`starttls`}}
function ir(e,{host:t,port:n,encryption:r}){let i=t.trim()
;if(!i||/^(\w+:\/\/|file:)/.test(i))return i||void 0;let a={tls:``,starttls:e===`smtp`?`?tls=required`:``,none:`?tls=none`}[r]
,o=n&&!/:\d+$/.test(i)?`${i}:${n}`:i
;return`${e}${r===`tls`?`s`:``}://${o}${a}`}
function ar({path:e,value:t,label:n,input:i,onChange:a}){let o=e[0]===`imap`?`imap`:`smtp`
,c=l(null)
,u=String(t??``)
;if(E(t)){let e=u.replace(/^\(hidden[^)]*\)\s*(\w+:\/\/)?/,``)
;return r(`div`,{class:`row`,children:[r(`input`,{...i,class:`field stored`,readOnly:!0,value:e||R(`secret.stored`)}),r(s,{"aria-label":R(`secret.replaceLabel`,{label:n}),onClick:()=>a(void 0),children:R(`secret.replace`)})]})}let d=rr(o,u)??{host:u,port:``,encryption:`starttls`}
,f=c.value&&c.value.value===t?c.value.server:d
,p=e=>{let t={...f,...e}
;c.value={server:t,value:ir(o,t)},a(c.value.value)
}
,m=e=>p({port:e,encryption:[`tls`,`starttls`].find(t=>nr[o][t]===e)??f.encryption})
;return r(`div`,{class:`admin-rows`,children:[r(`input`,{...i,class:`field`,autocomplete:`off`,spellcheck:!1,placeholder:`${o}.example.com`,value:f.host,onInput:({currentTarget:e})=>p({host:e.value})}),f.host!==t&&r(`div`,{class:`row wrap`,children:[r(`span`,{"aria-hidden":`true`,children:R(`mail.port`)}),r(`input`,{class:`field short`,inputMode:`numeric`,"aria-label":`${n}: ${R(`mail.port`)}`,placeholder:nr[o][f.encryption],value:f.port,onInput:({currentTarget:e})=>m(e.value.replace(/\D/g,``))}),r(`select`,{class:`field fit`,"aria-label":`${n}: ${R(`mail.encryption`)}`,value:f.encryption,onChange:({currentTarget:e})=>p({encryption:tr[e.selectedIndex]??`tls`}),children:tr.map(e=>r(`option`,{value:e,children:R(`mail.${e}`)},e))})]})]})}
function or({value:e,input:t,onChange:n}){let i=new Date(String(e))
,a=new Date(i.getTime()-i.getTimezoneOffset()*6e4)
;return r(`input`,{...t,type:`datetime-local`,class:`field fit`,max:`9999-12-31T00:00`,value:a.toJSON()?.slice(0,16)??``,onInput:({currentTarget:e})=>n(new Date(e.value).toJSON()?.replace(`.000`,``))})}
function sr({value:e,input:t,onChange:n}){let i=u(null)
,a=`[${R(`mail.agent`)}]`
,o=()=>n(i.current?.value.replaceAll(a,`{{ agent }}`)||void 0)
,c=()=>{i.current?.setRangeText(a,i.current.selectionStart,i.current.selectionEnd,`end`),i.current?.focus(),o()
}
;return r(`div`,{class:`admin-rows`,children:[r(`textarea`,{...t,ref:i,class:`field`,dir:`auto`,rows:4,value:String(e??``).replace(/\{\{( agent |agent)\}\}/g,a),onInput:o}),r(s,{small:!0,onClick:c,children:R(`mail.agent`)})]})}
var cr=200
;function lr({label:e,onSearch:t}){let n=u(void 0)
;return h(()=>()=>clearTimeout(n.current),[]),r(`input`,{type:`search`,class:`field`,dir:`auto`,"aria-label":e,placeholder:e,onInput:({currentTarget:{value:e}})=>{clearTimeout(n.current),n.current=setTimeout(()=>t(e.trim()),cr)
}})}
var ur=20
,dr=[1,2,3,4,5]
;function ei(e,t,n){let i=ct()
,a=l(``)
,o=y(()=>ee(e,{q:a.peek(),limit:ur}),e,`${re} ${a}`)
,s=g(()=>t,[])
,{entries:c=[],built_in:u=[],total:d=0}=o.data.value??{}
,f=i.entries.value.filter(t=>t.section===e)
,p=(t,n)=>({name:t,label:nt({section:e,name:t,values:n})})
,h=m(W)
,_=t=>h.section===e&&h.name===t
,v=[...u.map(e=>p(e)),...c.map(({name:e,values:t})=>p(e,t)),...f.map(({name:e,values:t})=>p(e,t))].filter(({name:e})=>!_(e)&&!f.some(t=>t.name===e&&!t.values))
,b=new Map(v.map(e=>[e.name,e]))
,x=[...new Set([...s,...b.keys(),...t])].map(e=>b.get(e)??p(e))
,w=e=>x.some(t=>t!==e&&t.label===e.label)
,T=x.map(e=>w(e)?{...e,label:`${e.label} (${e.name})`}:e)
,E=o.data.value!==null&&T.length===0&&!a.value
;return{options:T,search:r(S,{children:[(d>ur||a.value)&&r(S,{children:[r(lr,{label:R(`reference.search`,{label:n}),onSearch:e=>a.value=e}),r(`span`,{class:`soft small-text`,role:`status`,children:R(`reference.found`,{shown:c.length,count:d})})]}),E&&r(`p`,{class:`soft`,children:[R(`reference.none`),` `,r(lt,{to:{section:e},children:oe(e)})]}),r(C,{text:o.problem.value?ie(o.problem.value.details):``})]}),isNone:E}}
function ti({schema:e,value:t,label:n,required:i,input:a,onChange:o,noneLabel:s}){let{options:c,search:l,isNone:u}=ei(e[`x-section`]??``,B(t).map(String),n)
;return r(`div`,{class:`admin-rows`,children:[r(`select`,{...a,class:`field`,value:String(t??``),onChange:({currentTarget:e})=>o(e.value||void 0),children:[r(`option`,{value:``,children:s??R(i?`form.choose`:`form.none`)}),c.map(({name:e,label:t})=>r(`option`,{value:e,children:t},e))]}),!(s&&u)&&l]})}
function ni(e){let{schema:t,value:n,label:i}=e
,a=B(n??U(t)).map(String)
,{options:o,search:s}=ei(D(t)[`x-section`]??``,a,i)
;return r(`div`,{class:`admin-rows`,children:[s,r(`div`,{class:`admin-checks`,children:o.map(({name:t,label:n})=>r(J,{checked:a.includes(t),onToggle:()=>q(e,K(a,t)),children:n},t))})]})}
function ri({value:e,base:t,label:n,onChange:i}){let{options:a,search:o}=ei(`skill`,Object.keys(M(e)),n)
,s=(n,r)=>{let a=L(e,n,r)
;i(I(a)&&!z(t,{})?void 0:a)
}
;return r(`div`,{class:`admin-rows`,children:[o,a.map(({name:t,label:n})=>{let i=F(e,t)
;return r(`div`,{class:`row skill`,children:[r(J,{checked:i!==void 0,onToggle:()=>s(t,i===void 0?1:void 0),children:n}),i!==void 0&&r(`select`,{class:`field fit`,"aria-label":R(`skill.levelOf`,{skill:n}),value:String(Number(i)),onChange:({currentTarget:e})=>s(t,Number(e.value)),children:dr.map(e=>r(`option`,{value:e,children:R(`skill.level`,{level:e})},e))})]},t)})]})}
var ii=[`created`,`message`,`queued`,`assigned`,`joined`,`left`,`closed`,`concluded`,`note`]
;function ai({schema:e,path:t,value:n,base:i,input:a,onChange:o}){let s=x()
,c=e[`x-kind`]===`integer`
,l=t[0]===`zone`?Intl.supportedValuesOf(`timeZone`):t[0]===`events`?ii:[]
,u={...a,class:`field ${c?`short`:``}`,dir:`auto`,value:String(n??``),placeholder:String(e.default??``),onInput:({currentTarget:{value:e}})=>o(c&&/^(0|-?[1-9]\d{0,14})$/.test(e)?Number(e):e||void 0)}
;return[`prompt`,`signature`,`text`].includes(t.at(-1)??``)||String(i).includes(`
`)?r(`textarea`,{rows:4,...u}):l.length===0?r(`input`,{autocomplete:`off`,...u}):r(S,{children:[r(`input`,{autocomplete:`off`,list:s,...u}),r(`datalist`,{id:s,children:l.map(e=>r(`option`,{value:e},e))})]})}
function oi({schema:e,value:t,base:n,input:i,onChange:a}){return e.default===void 0?r(`select`,{...i,class:`field`,value:t===void 0?``:String(N(t)),onChange:({currentTarget:e})=>a(e.value?N(e.value):void 0),children:[r(`option`,{value:``,children:R(`form.default`)}),r(`option`,{value:`true`,children:R(`value.yes`)}),r(`option`,{value:`false`,children:R(`value.no`)})]}):r(`input`,{...i,type:`checkbox`,class:`toggle`,checked:N(t??e.default),onChange:({currentTarget:{checked:t}})=>a(t===N(n??e.default)?n:t)})}
function si({schema:e,value:t,base:n,required:i,input:a,onChange:o}){let s=t=>String(t??e.default??``).trim().toLowerCase()
;return r(`select`,{...a,class:`field`,value:s(t),onChange:({currentTarget:{value:e}})=>o(e===s(n)?n:e||void 0),children:[e.default===void 0&&r(`option`,{value:``,children:R(i?`form.choose`:`form.default`)}),P(e).map(e=>r(`option`,{value:e,children:H(e)},e))]})}
function ci({schema:e,path:t,value:n,label:i,input:a,onChange:o}){let s=de(e[`x-kind`])
,c=tt(e.default,s)
,u=l(null)
,d=tt(n,s)
,f=/keep$|period$/.test(t.at(-1)??``)
,{text:p,unit:m}=u.value&&u.value.value===n?u.value:{text:String(d?.count??n??``),unit:(d??c)?.unit??s[f?0:2]}
,h=s.filter((e,t)=>e===m||j.value||t<(f?2:4))
,g=(e,t)=>{u.value={text:e,unit:t,value:le(e,t,s)},o(u.value.value)
}
;return r(`div`,{class:`row`,children:[r(`input`,{...a,class:`field short`,inputMode:`decimal`,autocomplete:`off`,value:p,placeholder:c?.unit===m?String(c.count):``,onInput:({currentTarget:e})=>g(e.value,m)}),r(`select`,{class:`field fit`,"aria-label":R(`form.unit`,{label:i}),value:m.symbol,onChange:({currentTarget:e})=>g(p,h[e.selectedIndex]??m),children:h.map(({symbol:e,name:t})=>r(`option`,{value:e,children:et(t,5).find(({type:e})=>e===`unit`)?.value},e))})]})}
function li(e){let{schema:t,value:n,base:i,onChange:a}=e
,[o=``]=P(t.anyOf?.[1])
,s=e=>String(e).trim().toLowerCase()===o
;return r(`div`,{class:`row wrap`,children:[r(ci,{...e,schema:{...t.anyOf?.[0],default:t.default},value:s(n)?void 0:n}),r(`label`,{class:`admin-check`,children:[r(`input`,{type:`checkbox`,checked:s(n),onChange:({currentTarget:{checked:e}})=>a(e?o:s(i)?void 0:i)}),H(o)]})]})}
var ui=()=>`whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))))}`
;function di({schema:e,path:t,value:n,base:i,label:a,required:c,input:d,onChange:f}){let p=u(null)
,m=l(!1)
,h=l(!1)
;if(_(()=>{m.value&&p.current?.querySelector(`.field`)?.focus()
},[m.value]),E(n)&&!m.value){let e=String(n).replace(/^\(hidden[^)]*\)\s*/,``)
;return r(`div`,{class:`row`,children:[r(`input`,{...d,class:`field stored`,readOnly:!0,value:e?`${e}/…`:R(`secret.stored`)}),r(s,{"aria-label":R(`secret.replaceLabel`,{label:a}),onClick:()=>m.value=!0,children:R(`secret.replace`)}),!c&&r(s,{bare:!0,"aria-label":R(`form.removeLabel`,{label:a}),onClick:()=>f(void 0),children:R(`form.remove`)})]})}let g=e.description??``
,v=/\bPEM\b|JSON key|\.p8/.test(g)
,y=v||te(n)||[`url`,`upstream`].includes(t.at(-1)??``)
,x={...d,class:`field`,spellcheck:!1,value:E(n)?``:String(n??``),placeholder:E(n)?R(`secret.unchanged`):``,onInput:({currentTarget:e})=>f(e.value||(m.value?i:void 0))}
,S=()=>{h.value=!0,f(ui())
}
;return r(`div`,{class:`row`,ref:p,children:[v?r(`textarea`,{rows:3,...x}):y||h.value?r(`input`,{autocomplete:`off`,...x}):r(`input`,{type:`password`,autocomplete:`new-password`,...x}),!y&&r(s,{bare:!0,icon:h.value?b:o,iconLabel:R(h.value?`secret.hide`:`secret.show`),onClick:()=>h.value=!h.value}),g.includes(`whsec_`)&&r(s,{onClick:S,children:R(`secret.generate`)})]})}
function ea(e){let{schema:t,value:n,base:i,label:a,input:o,onChange:c}=e
,l=B(n)
,u=B(i)
,d=l.length>0?l:[``]
;return r(`div`,{class:`admin-rows`,children:[d.map((n,r)=>v(di,{...e,key:d.length-r,schema:{...D(t),description:t.description},value:n,base:u[r-(d.length-u.length)],required:e.required&&d.length===1,label:r===0?a:R(`secret.previous`,{label:a}),input:r===0?o:{"aria-label":R(`secret.previous`,{label:a})},onChange:e=>{let t=e===void 0?d.toSpliced(r,1):d.with(r,e)
;c(t.length>1||Array.isArray(i)?t:t[0])
}})),u.length===1&&l.length===1&&r(s,{small:!0,onClick:()=>c([``,...u]),children:R(`secret.rotate`)})]})}
function ta({value:e,onChange:t}){let n=ct()
,{busy:i,error:a,run:o}=p(ie)
,c=e===void 0?`key.none`:E(e)?`key.stored`:`key.new`
;return r(`div`,{class:`admin-rows`,children:[r(`p`,{role:`status`,children:R(c)}),r(s,{disabled:i.value,onClick:()=>void o(async()=>t(await n.generateKey())),children:R(`key.generate`)}),r(C,{text:a.value})]})}
function na(e,t){return t.at(-1)===`key_sha256`?!1:A(e)||![`list`,`map`,`named`,`tables`].includes(e[`x-kind`]??``)}
function Q(e){let{section:t,controls:n}=m(W)
,{schema:i,path:a}=e
,o=n?.[a.join(`.`)]
;if(o)return r(o,{...e});let s=`${t}.${a.join(`.`)}`
;if(s===`hours.open`)return r(un,{...e});if(s===`hours.closed`)return r(er,{...e});if(s===`key.key_sha256`)return r(ta,{...e});if([`mail.smtp`,`channel.smtp`,`channel.imap`].includes(s))return r(ar,{...e});if(s===`channel.since`)return r(or,{...e});if(s===`channel.signature`)return r(sr,{...e});if(A(i))return i[`x-kind`]===`list`?r(ea,{...e}):r(di,{...e});switch(i[`x-kind`]){case`boolean`:return r(oi,{...e});case`choice`:return r(si,{...e});case`duration`:case`size`:return r(ci,{...e});case`either`:return r(li,{...e});case`localized`:return r(nn,{...e});case`reference`:return r(ti,{...e});case`list`:return r(ra,{...e});case`map`:return a.at(-1)===`skills`?r(ri,{...e}):r(en,{...e});case`named`:return r(en,{...e});case`tables`:return r(tn,{...e});default:return r(ai,{...e})}}
function ra(e){let t=D(e.schema)[`x-kind`]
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
function $({schema:e,path:t,value:n,base:i,only:a,onChange:o}){let{section:s,isNew:c,errors:l}=m(W)
,u=ne(e,n)
,d=({name:e})=>G(l,[...t,e],!0).length>0
,f=({name:t})=>t===`url`&&k(e,n)?.title===`knowledge`
,p=e=>a?a.includes(e.name):!(ae(s,[...t,e.name])||f(e))||d(e)
,h=(t,r)=>{let i=L(n,t,r)
;o((k(e,i)===k(e,n)?[]:u.filter(e=>e.ofVariant&&e.name!==t)).reduce((e,t)=>L(e,t.name,void 0),i))
}
,g=({name:a,schema:o,required:s},c,l)=>r(ro,{schema:a===e[`x-tag`]?da(o,k(e,n)):o,path:[...t,a],value:F(n,a),base:F(i,a),required:s,isAlone:l.length===1,onChange:e=>h(a,e)},a)
,_=({name:e})=>!c&&!z(F(n,e),F(i,e))
,v=({name:e,keys:n})=>{let i=n.map(e=>ua(s,[...t,e.name])).find(Boolean)
,a=n.map(e=>ue(s,[...t,e.name])).filter(t=>t!==V(e))
,o=i||n.find(d)?.name||n.some(_)||e===`appearance`
;return r(st,{title:V(e),summary:a.join(` · `),reveal:o,children:r(`div`,{class:`admin-fields`,children:n.map(g)})},`#${e}`)}
,y=ca(e,u.filter(p))
;return r(`div`,{class:`admin-fields`,children:y.flatMap(e=>e.name===`basics`?e.keys.map(g):v(e))})}
var da=(e,t)=>({...e,"x-description":t?.[`x-description`]})
;function eo({id:e,schema:t,path:i,hasFields:a}){let{section:o,name:s,errors:c,warnings:l}=m(W)
,u=G([...c,...l],i,!a)
;return r(`div`,{id:e,class:`admin-notes`,children:[it(u).map(e=>r(`p`,{class:c.includes(e)?`error`:`warning`,children:[r(n,{size:`small`}),r(ot,{text:e.message,section:o,name:s,path:i})]},e.message)),r(at,{section:o,path:i,schema:t}),u.some(rt)&&r(`p`,{class:`soft`,children:R(`secret.plain`)}),(t[`x-level`]??0)>O.value&&r(`p`,{children:R(`form.level`,{level:t[`x-level`]??0})})]})}
var to
;for(let e
 of[`keydown`,`pointerdown`,`input`])addEventListener(e,()=>to=t.peek(),!0);
function no(e){let t=u(null)
;return h(()=>{let n=t.current
;e&&e!==to&&n&&!n.querySelector(`.linked`)&&(n.scrollIntoView({block:n.offsetHeight>innerHeight/2?`start`:`center`}),(n.querySelector(`input, select, textarea, button`)??n).focus({preventScroll:!0}))
},[e]),t}
function ro({isAlone:e,...t}){let{section:n,isNew:i,errors:a,inherited:o}=m(W)
,s=F(o,t.path.join(`.`))
,c=s===void 0?t:{...t,schema:{...t.schema,default:s}}
,{schema:l,path:u,value:d,base:f,required:p,onChange:h}=c
,g=x()
,_=ua(n,u)
,v=no(_)
,y=ue(n,u)
,b=l[`x-kind`]
,S=!z(d,f)
,C=b===`table`||b===`tables`||b===`named`
,w=G(a,u,!0).length>0
,T=r(eo,{id:`${g}-notes`,schema:l,path:u,hasFields:C})
;if(b===`table`){let t=r($,{...c,onChange:e=>h(I(e)&&!z(f,{})?void 0:e)})
;return r(`div`,{ref:v,children:e?t:r(st,{title:y,reveal:_||S||w,children:[T,t]})})}let E=na(l,u)
,D=E?`label`:`span`
,O={"aria-describedby":`${g}-notes`}
,k=E?{}:{role:`group`,"aria-labelledby":`${g}-label`,...O}
,M=S&&!i&&!C
,N=[`admin-field`,C&&`wide`,M&&`changed`,_&&`linked`].filter(Boolean).join(` `)
;return r(`div`,{ref:v,class:N,tabIndex:_?-1:void 0,"data-key":u.join(`.`),...k,children:[r(`div`,{class:e&&y===V(l[`x-group`]??``)&&!j.value?`unseen`:`name`,children:[r(D,{id:`${g}-label`,...E&&{for:g},children:y}),j.value&&r(`code`,{class:`soft`,children:u.at(-1)}),p&&r(`span`,{class:`soft small-text`,children:R(`form.required`)})]}),r(`div`,{children:[r(`div`,{class:`control`,children:r(Q,{...c,label:y,input:{id:g,...O,"aria-invalid":w||void 0}})}),M&&r(`p`,{class:`was`,children:A(l)&&f!==void 0?R(`form.wasSecret`):R(`form.was`,{value:ce(l,f)})}),T]})]})}
export{oi as a,lr as c,nn as d,Y as f,G as g,W as h,na as i,J as l,K as m,la as n,ti as o,q as p,Q as r,ni as s,$ as t,X as u};