import{Bt as e,C as t,Cn as n,En as r,Hr as i,Kt as a,Lr as o,Tt as s,Xr as c,ai as l,ci as u,cn as d,di as f,ft as p,mi as m,oi as h,pi as g,pt as _,qr as v,qt as y,ri as b,si as x,ui as S,vt as C,xn as w,zt as T}from"./shared.js";import{$ as E,B as D,D as O,J as k,K as A,L as j,O as ee,Q as M,U as N,V as P,W as te,Y as ne,Z as F,_ as re,a as ie,c as ae,d as oe,et as I,f as se,h as ce,l as le,m as ue,o as de,ot as L,p as et,q as R,r as tt,rt as z,s as B,t as V,tt as nt,ut as H,z as U}from"./words.js";import{c as rt,n as it,s as at,t as ot}from"./Prose.js";import{t as st}from"./Fold.js";import{a as ct,t as lt}from"./Link.js";var W=g({section:``,isNew:!1,errors:[],warnings:[]})
;function G(e,t,n){let r=t.join(`.`)
;return e.filter(({key:e=``})=>{let t=e===`password`&&r===`password_hash`?r:e.replaceAll(`"`,``)
;return t===r||n&&t.startsWith(`${r}.`)})}
var K=(e,t)=>e.includes(t)?e.filter(e=>e!==t):[...e,t]
;function q({schema:e,base:t,onChange:n},r){let i=D(e)
;z(r,k(t??i))?n(t):n(r.length===0&&i===void 0?void 0:r)
}
function J({checked:e,onToggle:t,children:n}){return r(`label`,{class:`admin-check`,children:[r(`input`,{type:`checkbox`,checked:e,onChange:t}),r(`span`,{dir:`auto`,children:n})]})}
function Y({label:e,onRemove:t}){return r(s,{bare:!0,small:!0,icon:T,iconLabel:H(`form.removeLabel`,{label:e}),onClick:({currentTarget:e})=>{let n=e.closest(`.admin-field`)
;t(),requestAnimationFrame(()=>{document.activeElement===document.body&&[...n?.querySelectorAll(`input, button, select`)??[]].pop()?.focus()
})
}})}
function ut(e){let{schema:t,path:n,value:i}=e
,a=k(i??D(t)).map(e=>String(e).trim().toLowerCase())
,o=e=>n[0]===`identify`&&a.includes(e)?` (${a.indexOf(e)+1})`:``
;return r(`div`,{class:`admin-checks`,children:U(P(t)).map(t=>r(J,{checked:a.includes(t),onToggle:()=>q(e,K(a,t)),children:V(t)+o(t)},t))})}
function dt(e){let{schema:t,path:n,value:i,label:a}=e
,o=k(i??D(t))
,s=c(o)
,l=e=>e.filter(e=>e!==``)
,u=z(l(s.value),o)?s.value:o
,d=t=>{s.value=t,q(e,l(t))
}
;return r(`div`,{class:`admin-rows`,children:(u.at(-1)===``?u:[...u,``]).map((e,i)=>r(`div`,{class:`row`,children:[r(Q,{schema:P(t),path:[...n,String(i+1)],value:e,base:void 0,label:a,required:!1,input:{"aria-label":H(`form.item`,{label:a,number:i+1})},onChange:e=>d(u.toSpliced(i,1,e??``))}),e!==``&&r(Y,{label:String(e),onRemove:()=>d(u.toSpliced(i,1))})]},i))})}
function en({schema:e,path:t,value:n,base:i,label:a,onChange:o}){let l=P(e)
,u=l[`x-kind`]===`table`
,f=c(``)
,p=f.value.trim()
,m=(e,t)=>{let r=L(n,e,t)
;o(M(r)&&!z(i,{})?void 0:r)
}
,h=p!==``&&F(n,p)===void 0
,g=()=>{h&&(m(p,u?{}:``),f.value=``)
}
;return r(`div`,{class:`admin-rows`,children:[Object.entries(ne(n)).map(([e,n])=>{let a={schema:l,path:[...t,e],value:n,base:F(i,e)}
;return u?r(X,{title:e,onRemove:()=>m(e,void 0),children:r($,{...a,onChange:t=>m(e,t)})},e):r(`div`,{class:`row`,children:[r(`span`,{class:`map-key`,dir:`auto`,children:e}),r(Q,{...a,label:e,required:!0,input:{"aria-label":e},onChange:t=>m(e,t??``)}),r(Y,{label:e,onRemove:()=>m(e,void 0)})]},e)}),r(`div`,{class:`row`,children:[r(`input`,{class:`field`,dir:`auto`,"aria-label":H(`form.newName`,{label:a}),value:f.value,onInput:({currentTarget:e})=>f.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&g()}),r(s,{icon:d,"aria-label":H(`form.addTo`,{label:a}),onClick:g,children:H(`form.add`)})]})]})}
function tn(e){let{schema:t,path:n,value:i,base:a,label:o}=e
,c=k(i)
,l=e=>c.toSpliced(e-1,2,...c.slice(e-1,e+1).reverse())
;return r(`div`,{class:`admin-rows`,children:[c.map((i,s)=>r(X,{title:H(`form.item`,{label:o,number:s+1}),onRemove:()=>q(e,c.toSpliced(s,1)),onMoveUp:s>0?()=>q(e,l(s)):void 0,children:r($,{schema:P(t),path:[...n,String(s+1)],value:i,base:k(a)[s],onChange:t=>q(e,c.with(s,t))})},s)),c.length<(t.maxItems??1/0)&&r(s,{icon:d,"aria-label":H(`form.addTo`,{label:o}),onClick:()=>q(e,[...c,{}]),children:H(`form.add`)})]})}
function X({title:e,onRemove:t,onMoveUp:n,children:i}){return r(`div`,{class:`admin-item`,role:`group`,"aria-label":e,children:[r(`div`,{class:`row`,children:[r(`b`,{class:`grow cut`,dir:`auto`,children:e}),n&&r(s,{bare:!0,small:!0,icon:w,iconLabel:H(`form.moveUp`,{label:e}),onClick:n}),r(Y,{label:e,onRemove:t})]}),i]})}
function nn({schema:e,path:t,value:n,label:a,input:s,onChange:l}){let u=nt(n)?n:L({},``,n)
,d=c([])
,f=[...new Set([...d.value,...Object.keys(u)])].filter(Boolean).sort()
,p=(e,t)=>{let n=L(u,e,t||void 0)
;l(Object.keys(n).some(Boolean)?n:n[``])
}
,m=(e,n)=>r(`textarea`,{...n,class:`field`,rows:t.at(-1)===`label`||t.at(-1)===`headline`?1:2,dir:`auto`,value:String(F(u,e)??``),onInput:({currentTarget:t})=>{d.value=f,p(e,t.value)
}})
;return r(`div`,{class:`admin-rows`,children:[m(``,{...s,placeholder:typeof e.default==`string`?e.default:``}),f.map(e=>r(`div`,{class:`row`,children:[r(`span`,{class:`map-key`,children:o(e)}),m(e,{lang:e,"aria-label":H(`form.translation`,{label:a,language:o(e)})})]},e)),r(`select`,{class:`field fit quiet`,"aria-label":H(`form.translateLabel`,{label:a}),value:``,onChange:({currentTarget:e})=>d.value=[...f,e.value],children:[r(`option`,{value:``,children:H(`form.translate`)}),i.filter(e=>!f.includes(e)).map(e=>r(`option`,{value:e,children:o(e)},e))]})]})}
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
,ln=e=>new Intl.DateTimeFormat(v.value,{weekday:`long`}).format(new Date(2024,0,1+e))
;function un(t){let n=on(k(t.value).map(String))
,i=b(()=>n!==void 0,[])
;if(!n||!i)return r(dt,{...t});let a=e=>q(t,sn(e))
;return r(`div`,{class:`admin-week`,children:[n.map((e,t)=>r(dn,{name:ln(t),ranges:e,onChange:e=>a(n.with(t,e))},t)),r(`div`,{class:`row wrap`,children:[r(s,{small:!0,icon:e,onClick:()=>a(n.map((e,t)=>t<5?n[0]??[]:e)),children:H(`hours.copy`)}),r(s,{small:!0,onClick:()=>a(n.map(()=>[{from:`00:00`,to:`00:00`}])),children:H(`hours.always`)})]})]})}
function dn({name:e,ranges:t,onChange:n}){let i=(i,a,o)=>r(`input`,{type:`time`,class:`field fit`,"aria-label":H(`hours.${o}`,{day:a===0?e:`${e} ${a+1}`}),value:i[o],onInput:({currentTarget:e})=>n(t.with(a,{...i,[o]:e.value}))})
,a={from:t.at(-1)?.to??``,to:``}
;return r(`div`,{class:`weekday`,children:[r(J,{checked:t.length>0,onToggle:()=>n(t.length>0?[]:[cn]),children:e}),r(`div`,{class:`admin-rows`,children:[t.length===0&&r(`span`,{class:`soft closed`,children:H(`hours.closed`)}),t.map((o,c)=>r(`div`,{class:`row wrap`,children:[i(o,c,`from`),`–`,i(o,c,`to`),c===0?r(s,{bare:!0,small:!0,icon:d,iconLabel:H(`hours.add`,{day:e}),onClick:()=>n([...t,a])}):r(Y,{label:`${e} ${c+1}`,onRemove:()=>n(t.toSpliced(c,1))}),o.to&&o.to<=o.from&&r(`span`,{class:`soft small-text`,children:H(o.to===`00:00`?`hours.midnight`:`hours.nextDay`)})]},c))]})]})}
function er(e){let t=k(e.value).map(String)
,n=c(``)
,i=()=>{n.value&&q(e,[...new Set([...t,n.value])].sort()),n.value=``
}
;return r(`div`,{class:`admin-rows`,children:[r(`ul`,{class:`admin-checks`,children:t.map(n=>r(`li`,{class:`chip`,children:[n,r(Y,{label:n,onRemove:()=>q(e,t.toSpliced(t.indexOf(n),1))})]},n))}),r(`div`,{class:`row`,children:[r(`input`,{type:`date`,class:`field fit`,"aria-label":H(`hours.date`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&i()}),r(s,{icon:d,"aria-label":H(`form.addTo`,{label:e.label}),onClick:i,children:H(`form.add`)})]})]})}
var tr=[`tls`,`starttls`,`none`]
,nr={imap:{tls:`993`,starttls:`143`,none:`143`},smtp:{tls:`465`,starttls:`587`,none:`25`}}
;function rr(e,t){if(!t)return{host:``,port:``,encryption:e===`imap`?`tls`:`starttls`};let[,n,r,i=``,a]=/^(\w+):\/\/([^:/@?]+|\[.+\])(?::(\d+))?\/?(?:\?tls=(none|required))?$/.exec(t)??[]
;if(r&&(n!==`smtp`||a))return{host:r,port:i,encryption:n===`${e}s`?`tls`:a===`none`?`none`:`starttls`}}
function ir(e,{host:t,port:n,encryption:r}){let i=t.trim()
;if(!i||/^(\w+:\/\/|file:)/.test(i))return i||void 0;let a={tls:``,starttls:e===`smtp`?`?tls=required`:``,none:`?tls=none`}[r]
,o=n&&!/:\d+$/.test(i)?`${i}:${n}`:i
;return`${e}${r===`tls`?`s`:``}://${o}${a}`}
function ar({path:e,value:t,label:n,input:i,onChange:a}){let o=e[0]===`imap`?`imap`:`smtp`
,l=c(null)
,u=String(t??``)
;if(I(t)){let e=u.replace(/^\(hidden[^)]*\)\s*(\w+:\/\/)?/,``)
;return r(`div`,{class:`row`,children:[r(`input`,{...i,class:`field stored`,readOnly:!0,value:e||H(`secret.stored`)}),r(s,{"aria-label":H(`secret.replaceLabel`,{label:n}),onClick:()=>a(void 0),children:H(`secret.replace`)})]})}let d=rr(o,u)??{host:u,port:``,encryption:`starttls`}
,f=l.value&&l.value.value===t?l.value.server:d
,p=e=>{let t={...f,...e}
;l.value={server:t,value:ir(o,t)},a(l.value.value)
}
,m=e=>p({port:e,encryption:[`tls`,`starttls`].find(t=>nr[o][t]===e)??f.encryption})
;return r(`div`,{class:`admin-rows`,children:[r(`input`,{...i,class:`field`,autocomplete:`off`,spellcheck:!1,placeholder:`${o}.example.com`,value:f.host,onInput:({currentTarget:e})=>p({host:e.value})}),f.host!==t&&r(`div`,{class:`row wrap`,children:[r(`span`,{"aria-hidden":`true`,children:H(`mail.port`)}),r(`input`,{class:`field short`,inputMode:`numeric`,"aria-label":`${n}: ${H(`mail.port`)}`,placeholder:nr[o][f.encryption],value:f.port,onInput:({currentTarget:e})=>m(e.value.replace(/\D/g,``))}),r(`select`,{class:`field fit`,"aria-label":`${n}: ${H(`mail.encryption`)}`,value:f.encryption,onChange:({currentTarget:e})=>p({encryption:tr[e.selectedIndex]??`tls`}),children:tr.map(e=>r(`option`,{value:e,children:H(`mail.${e}`)},e))})]})]})}
function or({value:e,input:t,onChange:n}){let i=new Date(String(e))
,a=new Date(i.getTime()-i.getTimezoneOffset()*6e4)
;return r(`input`,{...t,type:`datetime-local`,class:`field fit`,max:`9999-12-31T00:00`,value:a.toJSON()?.slice(0,16)??``,onInput:({currentTarget:e})=>n(new Date(e.value).toJSON()?.replace(`.000`,``))})}
function sr({value:e,input:t,onChange:n}){let i=h(null)
,a=`[${H(`mail.agent`)}]`
,o=()=>n(i.current?.value.replaceAll(a,`{{ agent }}`)||void 0)
,c=()=>{i.current?.setRangeText(a,i.current.selectionStart,i.current.selectionEnd,`end`),i.current?.focus(),o()
}
;return r(`div`,{class:`admin-rows`,children:[r(`textarea`,{...t,ref:i,class:`field`,dir:`auto`,rows:4,value:String(e??``).replace(/\{\{( agent |agent)\}\}/g,a),onInput:o}),r(s,{small:!0,onClick:c,children:H(`mail.agent`)})]})}
var cr=200
;function lr({label:e,onSearch:t}){let n=h(void 0)
;return S(()=>()=>clearTimeout(n.current),[]),r(`input`,{type:`search`,class:`field`,dir:`auto`,"aria-label":e,placeholder:e,onInput:({currentTarget:{value:e}})=>{clearTimeout(n.current),n.current=setTimeout(()=>t(e.trim()),cr)
}})}
var ur=20
,dr=[1,2,3,4,5]
;function ei(e,t,n){let i=ct()
,a=c(``)
,o=_(()=>ee(e,{q:a.peek(),limit:ur}),e,`${re} ${a}`)
,s=b(()=>t,[])
,{entries:u=[],built_in:d=[],total:p=0}=o.data.value??{}
,m=i.entries.value.filter(t=>t.section===e)
,h=(t,n)=>({name:t,label:tt({section:e,name:t,values:n})})
,g=l(W)
,v=t=>g.section===e&&g.name===t
,y=[...d.map(e=>h(e)),...u.map(({name:e,values:t})=>h(e,t)),...m.map(({name:e,values:t})=>h(e,t))].filter(({name:e})=>!v(e)&&!m.some(t=>t.name===e&&!t.values))
,x=new Map(y.map(e=>[e.name,e]))
,S=[...new Set([...s,...x.keys(),...t])].map(e=>x.get(e)??h(e))
,w=e=>S.some(t=>t!==e&&t.label===e.label)
,T=S.map(e=>w(e)?{...e,label:`${e.label} (${e.name})`}:e)
,E=o.data.value!==null&&T.length===0&&!a.value
;return{options:T,search:r(f,{children:[(p>ur||a.value)&&r(f,{children:[r(lr,{label:H(`reference.search`,{label:n}),onSearch:e=>a.value=e}),r(`span`,{class:`soft small-text`,role:`status`,children:H(`reference.found`,{shown:u.length,count:p})})]}),E&&r(`p`,{class:`soft`,children:[H(`reference.none`),` `,r(lt,{to:{section:e},children:oe(e)})]}),r(C,{text:o.problem.value?ie(o.problem.value.details):``})]}),isNone:E}}
function ti({schema:e,value:t,label:n,required:i,input:a,onChange:o,noneLabel:s}){let{options:c,search:l,isNone:u}=ei(e[`x-section`]??``,k(t).map(String),n)
;return r(`div`,{class:`admin-rows`,children:[r(`select`,{...a,class:`field`,value:String(t??``),onChange:({currentTarget:e})=>o(e.value||void 0),children:[r(`option`,{value:``,children:s??H(i?`form.choose`:`form.none`)}),c.map(({name:e,label:t})=>r(`option`,{value:e,children:t},e))]}),!(s&&u)&&l]})}
function ni(e){let{schema:t,value:n,label:i}=e
,a=k(n??D(t)).map(String)
,{options:o,search:s}=ei(P(t)[`x-section`]??``,a,i)
;return r(`div`,{class:`admin-rows`,children:[s,r(`div`,{class:`admin-checks`,children:o.map(({name:t,label:n})=>r(J,{checked:a.includes(t),onToggle:()=>q(e,K(a,t)),children:n},t))})]})}
function ri({value:e,base:t,label:n,onChange:i}){let{options:a,search:o}=ei(`skill`,Object.keys(ne(e)),n)
,s=(n,r)=>{let a=L(e,n,r)
;i(M(a)&&!z(t,{})?void 0:a)
}
;return r(`div`,{class:`admin-rows`,children:[o,a.map(({name:t,label:n})=>{let i=F(e,t)
;return r(`div`,{class:`row skill`,children:[r(J,{checked:i!==void 0,onToggle:()=>s(t,i===void 0?1:void 0),children:n}),i!==void 0&&r(`select`,{class:`field fit`,"aria-label":H(`skill.levelOf`,{skill:n}),value:String(Number(i)),onChange:({currentTarget:e})=>s(t,Number(e.value)),children:dr.map(e=>r(`option`,{value:e,children:H(`skill.level`,{level:e})},e))})]},t)})]})}
var ii=[`created`,`message`,`queued`,`assigned`,`joined`,`left`,`closed`,`concluded`,`note`]
;function ai({schema:e,path:t,value:n,base:i,input:a,onChange:o}){let s=u()
,c=e[`x-kind`]===`integer`
,l=t[0]===`zone`?Intl.supportedValuesOf(`timeZone`):t[0]===`events`?ii:[]
,d={...a,class:`field ${c?`short`:``}`,dir:`auto`,value:String(n??``),placeholder:String(e.default??``),onInput:({currentTarget:{value:e}})=>o(c&&/^(0|-?[1-9]\d{0,14})$/.test(e)?Number(e):e||void 0)}
;return t.at(-1)===`parameters`?r(`textarea`,{rows:10,spellcheck:!1,...d}):[`prompt`,`signature`,`text`].includes(t.at(-1)??``)||String(i).includes(`
`)?r(`textarea`,{rows:4,...d}):l.length===0?r(`input`,{autocomplete:`off`,...d}):r(f,{children:[r(`input`,{autocomplete:`off`,list:s,...d}),r(`datalist`,{id:s,children:l.map(e=>r(`option`,{value:e},e))})]})}
function oi({schema:e,value:t,base:n,input:i,onChange:a}){return e.default===void 0?r(`select`,{...i,class:`field`,value:t===void 0?``:String(R(t)),onChange:({currentTarget:e})=>a(e.value?R(e.value):void 0),children:[r(`option`,{value:``,children:H(`form.default`)}),r(`option`,{value:`true`,children:H(`value.yes`)}),r(`option`,{value:`false`,children:H(`value.no`)})]}):r(`input`,{...i,type:`checkbox`,class:`toggle`,checked:R(t??e.default),onChange:({currentTarget:{checked:t}})=>a(t===R(n??e.default)?n:t)})}
function si({schema:e,value:t,base:n,required:i,input:a,onChange:o}){let s=t=>String(t??e.default??``).trim().toLowerCase()
;return r(`select`,{...a,class:`field`,value:s(t),onChange:({currentTarget:{value:e}})=>o(e===s(n)?n:e||void 0),children:[e.default===void 0&&r(`option`,{value:``,children:H(i?`form.choose`:`form.default`)}),U(e).map(e=>r(`option`,{value:e,children:V(e)},e))]})}
function ci({schema:e,path:t,value:n,label:i,input:a,onChange:o}){let s=ue(e[`x-kind`])
,l=et(e.default,s)
,u=c(null)
,d=et(n,s)
,f=/keep$|period$/.test(t.at(-1)??``)
,{text:p,unit:m}=u.value&&u.value.value===n?u.value:{text:String(d?.count??n??``),unit:(d??l)?.unit??s[f?0:2]}
,h=s.filter((e,t)=>e===m||j.value||t<(f?2:4))
,g=(e,t)=>{u.value={text:e,unit:t,value:ce(e,t,s)},o(u.value.value)
}
;return r(`div`,{class:`row`,children:[r(`input`,{...a,class:`field short`,inputMode:`decimal`,autocomplete:`off`,value:p,placeholder:l?.unit===m?String(l.count):``,onInput:({currentTarget:e})=>g(e.value,m)}),r(`select`,{class:`field fit`,"aria-label":H(`form.unit`,{label:i}),value:m.symbol,onChange:({currentTarget:e})=>g(p,h[e.selectedIndex]??m),children:h.map(({symbol:e,name:t})=>r(`option`,{value:e,children:de(t,5).find(({type:e})=>e===`unit`)?.value},e))})]})}
function li(e){let{schema:t,value:n,base:i,onChange:a}=e
,[o=``]=U(t.anyOf?.[1])
,s=e=>String(e).trim().toLowerCase()===o
;return r(`div`,{class:`row wrap`,children:[r(ci,{...e,schema:{...t.anyOf?.[0],default:t.default},value:s(n)?void 0:n}),r(`label`,{class:`admin-check`,children:[r(`input`,{type:`checkbox`,checked:s(n),onChange:({currentTarget:{checked:e}})=>a(e?o:s(i)?void 0:i)}),V(o)]})]})}
var ui=()=>`whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))))}`
;function di({schema:e,path:t,value:n,base:i,label:o,required:l,input:u,onChange:d}){let f=h(null)
,p=c(!1)
,m=c(!1)
;if(x(()=>{p.value&&f.current?.querySelector(`.field`)?.focus()
},[p.value]),I(n)&&!p.value){let e=String(n).replace(/^\(hidden[^)]*\)\s*/,``)
;return r(`div`,{class:`row`,children:[r(`input`,{...u,class:`field stored`,readOnly:!0,value:e?`${e}/…`:H(`secret.stored`)}),r(s,{"aria-label":H(`secret.replaceLabel`,{label:o}),onClick:()=>p.value=!0,children:H(`secret.replace`)}),!l&&r(s,{bare:!0,"aria-label":H(`form.removeLabel`,{label:o}),onClick:()=>d(void 0),children:H(`form.remove`)})]})}let g=e.description??``
,_=/\bPEM\b|JSON key|\.p8/.test(g)
,v=_||E(n)||[`url`,`upstream`].includes(t.at(-1)??``)
,b={...u,class:`field`,spellcheck:!1,value:I(n)?``:String(n??``),placeholder:I(n)?H(`secret.unchanged`):``,onInput:({currentTarget:e})=>d(e.value||(p.value?i:void 0))}
,S=()=>{m.value=!0,d(ui())
}
;return r(`div`,{class:`row`,ref:f,children:[_?r(`textarea`,{rows:3,...b}):v||m.value?r(`input`,{autocomplete:`off`,...b}):r(`input`,{type:`password`,autocomplete:`new-password`,...b}),!v&&r(s,{bare:!0,icon:m.value?y:a,iconLabel:H(m.value?`secret.hide`:`secret.show`),onClick:()=>m.value=!m.value}),g.includes(`whsec_`)&&r(s,{onClick:S,children:H(`secret.generate`)})]})}
function ea(e){let{schema:t,value:n,base:i,label:a,input:o,onChange:c}=e
,l=k(n)
,u=k(i)
,d=l.length>0?l:[``]
;return r(`div`,{class:`admin-rows`,children:[d.map((n,r)=>m(di,{...e,key:d.length-r,schema:{...P(t),description:t.description},value:n,base:u[r-(d.length-u.length)],required:e.required&&d.length===1,label:r===0?a:H(`secret.previous`,{label:a}),input:r===0?o:{"aria-label":H(`secret.previous`,{label:a})},onChange:e=>{let t=e===void 0?d.toSpliced(r,1):d.with(r,e)
;c(t.length>1||Array.isArray(i)?t:t[0])
}})),u.length===1&&l.length===1&&r(s,{small:!0,onClick:()=>c([``,...u]),children:H(`secret.rotate`)})]})}
function ta({value:e,onChange:t}){let n=ct()
,{busy:i,error:a,run:o}=p(ie)
,c=e===void 0?`key.none`:I(e)?`key.stored`:`key.new`
;return r(`div`,{class:`admin-rows`,children:[r(`p`,{role:`status`,children:H(c)}),r(s,{disabled:i.value,onClick:()=>void o(async()=>t(await n.generateKey())),children:H(`key.generate`)}),r(C,{text:a.value})]})}
function na(e,t){return t.at(-1)===`key_sha256`?!1:N(e)||![`list`,`map`,`named`,`tables`].includes(e[`x-kind`]??``)}
function Q(e){let{section:t,controls:n}=l(W)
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
function $({schema:e,path:t,value:n,base:i,only:a,onChange:o}){let{section:s,isNew:c,errors:u}=l(W)
,d=te(e,n)
,f=({name:e})=>G(u,[...t,e],!0).length>0
,p=({name:t})=>t===`url`&&A(e,n)?.title===`knowledge`
,m=e=>a?a.includes(e.name):!(ae(s,[...t,e.name])||p(e))||f(e)
,h=(t,r)=>{let i=L(n,t,r)
;o((A(e,i)===A(e,n)?[]:d.filter(e=>e.ofVariant&&e.name!==t)).reduce((e,t)=>L(e,t.name,void 0),i))
}
,g=({name:a,schema:o,required:s},c,l)=>r(ro,{schema:a===e[`x-tag`]?da(o,A(e,n)):o,path:[...t,a],value:F(n,a),base:F(i,a),required:s,isAlone:l.length===1,onChange:e=>h(a,e)},a)
,_=({name:e})=>!c&&!z(F(n,e),F(i,e))
,v=({name:e,keys:n})=>{let i=n.map(e=>ua(s,[...t,e.name])).find(Boolean)
,a=n.map(e=>le(s,[...t,e.name])).filter(t=>t!==B(e))
,o=i||n.find(f)?.name||n.some(_)||e===`appearance`
;return r(st,{title:B(e),summary:a.join(` · `),reveal:o,children:r(`div`,{class:`admin-fields`,children:n.map(g)})},`#${e}`)}
,y=ca(e,d.filter(m))
;return r(`div`,{class:`admin-fields`,children:y.flatMap(e=>e.name===`basics`?e.keys.map(g):v(e))})}
var da=(e,t)=>({...e,"x-description":t?.[`x-description`]})
;function eo({id:e,schema:t,path:i,hasFields:a}){let{section:o,name:s,errors:c,warnings:u}=l(W)
,d=G([...c,...u],i,!a)
;return r(`div`,{id:e,class:`admin-notes`,children:[rt(d).map(e=>r(`p`,{class:c.includes(e)?`error`:`warning`,children:[r(n,{size:`small`}),r(it,{text:e.message,section:o,name:s,path:i})]},e.message)),r(ot,{section:o,path:i,schema:t}),d.some(at)&&r(`p`,{class:`soft`,children:H(`secret.plain`)}),(t[`x-level`]??0)>O.value&&r(`p`,{children:H(`form.level`,{level:t[`x-level`]??0})})]})}
var to
;for(let e
 of[`keydown`,`pointerdown`,`input`])addEventListener(e,()=>to=t.peek(),!0);
function no(e){let t=h(null)
;return S(()=>{let n=t.current
;e&&e!==to&&n&&!n.querySelector(`.linked`)&&(n.scrollIntoView({block:n.offsetHeight>innerHeight/2?`start`:`center`}),(n.querySelector(`input, select, textarea, button`)??n).focus({preventScroll:!0}))
},[e]),t}
function ro({isAlone:e,...t}){let{section:n,isNew:i,errors:a,inherited:o}=l(W)
,s=F(o,t.path.join(`.`))
,c=s===void 0?t:{...t,schema:{...t.schema,default:s}}
,{schema:d,path:f,value:p,base:m,required:h,onChange:g}=c
,_=u()
,v=ua(n,f)
,y=no(v)
,b=le(n,f)
,x=d[`x-kind`]
,S=!z(p,m)
,C=x===`table`||x===`tables`||x===`named`
,w=G(a,f,!0).length>0
,T=r(eo,{id:`${_}-notes`,schema:d,path:f,hasFields:C})
;if(x===`table`){let t=r($,{...c,onChange:e=>g(M(e)&&!z(m,{})?void 0:e)})
;return r(`div`,{ref:y,children:e?t:r(st,{title:b,reveal:v||S||w,children:[T,t]})})}let E=na(d,f)
,D=E?`label`:`span`
,O={"aria-describedby":`${_}-notes`}
,k=E?{}:{role:`group`,"aria-labelledby":`${_}-label`,...O}
,A=S&&!i&&!C
,ee=[`admin-field`,C&&`wide`,A&&`changed`,v&&`linked`].filter(Boolean).join(` `)
;return r(`div`,{ref:y,class:ee,tabIndex:v?-1:void 0,"data-key":f.join(`.`),...k,children:[r(`div`,{class:e&&b===B(d[`x-group`]??``)&&!j.value?`unseen`:`name`,children:[r(D,{id:`${_}-label`,...E&&{for:_},children:b}),j.value&&r(`code`,{class:`soft`,children:f.at(-1)}),h&&r(`span`,{class:`soft small-text`,children:H(`form.required`)})]}),r(`div`,{children:[r(`div`,{class:`control`,children:r(Q,{...c,label:b,input:{id:_,...O,"aria-invalid":w||void 0}})}),A&&r(`p`,{class:`was`,children:N(d)&&m!==void 0?H(`form.wasSecret`):H(`form.was`,{value:se(d,m)})}),T]})]})}
export{oi as a,lr as c,nn as d,Y as f,G as g,W as h,na as i,J as l,K as m,la as n,ti as o,q as p,Q as r,ni as s,$ as t,X as u};