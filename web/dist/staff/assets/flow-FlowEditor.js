import{Cn as i,En as s,Et as l,F as u,Ft as e,Ht as a,Jn as o,Mt as t,Pr as c,Qt as n,Rt as r,Tr as d,Tt as f,Wr as p,Xt as m,Zt as k,_n as O,_t as _,ai as U,ci as G,cn as b,fn as x,gt as S,ii as C,jt as W,ln,ni as I,pt as te,qr as F,ri as D,si,tn,vn as ie,wr as ae,xn as oe,yt as se,zr as ce}from"./shared.js";import{f as le,g,h,i as ue,l as de,r as et}from"./Fields.js";import{G as ct,S as nt,V as rt,Z as it,_ as at,a as A,f as ot,g as st,ot as j,rt as M,tt,ut}from"./words.js";import{i as lt,r as dt}from"./catalog.js";import{a as N,c as en}from"./Link.js";import{t as P}from"./Notice.js";import{C as re,D as nn,E,O as rn,S as an,T,_ as on,a as sn,b as cn,c as L,d as ee,f as un,g as dn,h as R,k as z,l as B,m as er,o as tr,p as nr,r as V,s as H,t as rr,u as ir,v,w,y}from"./templates.js";import{t as ar}from"./Tile.js";import{a as or,c as K,i as sr,l as cr,n as lr,o as ur,r as dr,s as ei,t as ti}from"./edit.js";import{t as q}from"./name.js";import{t as ni}from"./Fold.js";import{n as ri}from"./Prose.js";var ii={say:t,ask:n,queue:k,pass:ie,close:e,bot:W,set:O,wait:r,call:m,mail:tn}
,ai=20
,oi=28
,ne=7
,ci=22
,li=42
,ui=12
,J=({label:e,onClick:t})=>s(`button`,{type:`button`,class:`flow-add`,"aria-label":e,title:e,onClick:t,children:s(b,{size:`small`})})
;function di(e){let{steps:t}=e.flow
,{boxes:n,arrows:r,width:i,height:a}=function(e){let t=li
,n=[`M120 0v${t-1}`]
,r=[...e,void 0].map((r,i)=>{let a=r?re(e,i):[]
,o=r&&!(`next`in r)&&v(r)!==`queue`
,s=a.find(({kind:e})=>e===`next`&&o)
,c=a.filter(e=>e!==s)
,l=r?1+Number(`if`in r)+Number(v(r)!==`pass`):1
,u={step:r,top:t,height:14+ai*l+oi*c.length,exits:c,down:s}
,d=s?li:ci
;return a.some(({to:e})=>e===i+1)&&n.push(`M120 ${t+u.height}v${d-1}`),t+=u.height+d,u})
,i=r.flatMap(e=>e.exits.flatMap(({from:t,to:n},i)=>{let[a,o]=[r[n],e.top+e.height-oi*(e.exits.length-i-.5)]
;return a&&n!==t+1?[[o,a.top+ne+ai/2]]:[]}))
,a=function(e){let t=[]
,n=[]
,r=e.map(([e,t],n)=>({index:n,low:Math.min(e,t),high:Math.max(e,t)}))
;for(let{index:e,low:i,high:a}
of r.sort((e,t)=>e.high-e.low-(t.high-t.low))){let r=t.findIndex(e=>e.every(([e,t])=>t<i||e>a))
,o=r<0?t.length:r
;t[o]=[...t[o]??[],[i,a]],n[e]=o
}return n}(i)
,o=e=>258+ui*e
,s=i.map(([e,t],n)=>`M240 ${e}H${o(a[n]??0)}V${t}H242`)
;return{boxes:r,arrows:[...n,...s],width:o(Math.max(2,...a))+4,height:t-ci+1}}(t)
;return s(`div`,{class:`admin-diagram`,dir:`ltr`,style:{width:`${i}px`,height:`${a}px`,"--box":`240px`},children:[s(`svg`,{width:i,height:a,"aria-hidden":`true`,children:[s(`marker`,{id:`arrow`,viewBox:`0 0 8 8`,refX:`7`,refY:`4`,markerWidth:`7`,markerHeight:`7`,orient:`auto`,children:s(`path`,{d:`M1 1l6 3-6 3`})}),r.map(e=>s(`path`,{d:e,"marker-end":`url(#arrow)`},e))]}),s(J,{label:z(`add.first`),onClick:()=>e.onAdd(an(t,-1))}),s(`ol`,{"aria-label":z(`diagram`),children:n.map((n,r)=>s(`li`,{class:n.step?T(t,r)?`after`:``:`flow-end`,style:{top:`${n.top}px`,height:`${n.height}px`},children:n.step?s(ea,{...e,...n,step:n.step,index:r}):z(`end`)},r))})]})}
function ea({flow:e,step:t,index:n,exits:r,down:a,selected:o,reached:c,hasError:l,onSelect:u,onAdd:d}){let f=l(n)?i:ii[v(t)]
,[p,m]=[n+1,R(e,t)]
,k=`if`in t&&z(`if`,{condition:tr(e).get(String(t.if))??String(t.if)})
;return s(G,{children:[s(`button`,{type:`button`,class:`flow-step`,"aria-current":n===o,onClick:()=>u(n),children:[s(`span`,{class:`row ${l(n)?`flow-error`:``}`,children:[s(f,{size:`small`}),s(`b`,{class:`grow cut`,children:`${p}. ${B(t)}`}),l(n)?s(`span`,{children:z(`hasError`)}):c===E(t)?s(`span`,{class:`flow-reached`,children:z(`reached`)}):T(e.steps,n)&&s(`span`,{class:`soft`,children:z(`afterChat`)})]}),k&&s(`span`,{class:`cut soft`,title:k,children:k}),s(`span`,{class:`cut`,dir:`auto`,title:m,children:m})]}),r.map(n=>s(`div`,{class:`flow-exit`,children:[s(`span`,{class:`grow cut`,children:H(t,n)}),` `,s(`span`,{class:`soft`,children:[`→ `,(t=>t<0?`?`:t===e.steps.length?z(`end`):t+1)(n.to)]}),n.kind!==`closed`&&s(J,{label:z(`add.branch`,{number:p,branch:H(t,n)}),onClick:()=>d(n)})]},`${n.kind} ${n.result}`)),a&&s(J,{label:z(`add.after`,{number:p}),onClick:()=>d(a)})]})}
var Y=()=>rt(nt(`flow`))
,X=e=>L(`key.${e}`)??ae(e)
;function Z({select:e,instead:t}){let{errors:n,warnings:r}=I(h)
;return e([...n,...r]).map(e=>s(`p`,{class:n.includes(e)?`error`:`warning`,children:[s(i,{size:`small`}),t??s(ri,{text:(e=>e.startsWith(`has no action`)?z(`noTarget`):_(e).replace(/`(\w+)`/g,(e,t)=>`“${L(`key.${t}`)??t}”`))(e.message),lang:S(e.message)})]},e.message))}
function Q({index:e,step:t,name:n,isGroup:r,children:i}){let a=U()
,o=t=>g(t,[String(e+1),n],!0)
,c=o(I(h).errors).length>0
,[l,u]=[{"aria-describedby":`${a}-notes`},L(`help.${n}`)]
;return s(`div`,{class:`admin-field wide`,...r&&{role:`group`,"aria-labelledby":`${a}-label`,...l},children:[r?s(`span`,{id:`${a}-label`,children:X(n)}):s(`label`,{for:a,children:X(n)}),s(`div`,{children:[i({id:a,...l,"aria-invalid":c||void 0}),s(`div`,{id:`${a}-notes`,class:`admin-notes`,children:[s(Z,{select:o,instead:t[n]===``?z(`required`):void 0}),u&&s(`p`,{children:u})]})]})]})}
var ta={save:`customer.`,set:`system.`,keep:`system.`}
,na=/^(customer|staff|system)\.|^(disposition|idle_(alert|close)_after)$/
,ra=(e,t)=>tt(e)?Object.fromEntries(Object.entries(e).map(([e,n])=>[t(e),n])):t(String(e))
;function ia(e){let{flow:t,index:n,step:r,name:i,onChange:a}=e
,[o,c]=[ct(Y(),[i]),[String(n+1),i]]
,[l=``,u,d]=[ta[i],r[i],ir(t.steps)]
,f=e=>e.startsWith(l)&&p(e.slice(l.length))===e?e.slice(l.length):e
,p=e=>na.test(e)&&(i!==`save`||e.includes(`.`))?e:l+e
,m=u===void 0?void 0:ee(l?ra(u,f):u,t.steps)
,k=e=>{let t=j(r,i,e===void 0?void 0:un(l?ra(e,p):e,[...d]))
,n=v(r)
;a(v(t)===n?t:{...t,[n]:n===`set`?{}:``})
}
,O=e=>{let t=(t=``)=>`${String(t).trimEnd()} ${e}`.trimStart()
;k(tt(m)?Object.fromEntries(Object.entries(m).map(([e,n])=>[e,t(n)])):t(m))
}
,_=X(i)
;return s(Q,{...e,isGroup:!ue(o,c),children:e=>s(`div`,{class:`admin-rows flow-control`,children:[s(et,{schema:o,path:c,value:m,base:void 0,label:_,required:i===v(r),input:e,onChange:k}),(o[`x-kind`]===`localized`||i===`mail`)&&s(`select`,{class:`field fit quiet`,"aria-label":z(`placeholder.label`,{label:_}),value:``,onChange:({currentTarget:e})=>O(e.value),children:[s(`option`,{value:``,children:z(`placeholder`)}),[...d.keys()].map(e=>s(`option`,{children:e},e))]})]})})}
var $=`?`
;function aa(e){let{flow:t,step:n,onChange:r}=e
,[i,a]=[tr(t),String(n.if??``)]
,o=F(!1)
,c=o.value||a!==``&&!i.has(a)
,l=(e,t)=>{o.value=t,r(j(n,`if`,e||void 0))
}
;return s(Q,{...e,name:`if`,children:e=>s(`div`,{class:`admin-rows`,children:[s(`select`,{...e,class:`field`,value:c?$:a,onChange:({currentTarget:{value:e}})=>l(e===$?a:e,e===$),children:[s(`option`,{value:``,children:z(`if.always`)}),[...i].map(([e,t])=>s(`option`,{value:e,children:z(`if`,{condition:t})},e)),s(`option`,{value:$,children:z(`if.custom`)})]}),c&&s(`input`,{class:`field`,"aria-label":z(`if.custom`),spellcheck:!1,value:a,onInput:({currentTarget:e})=>l(e.value,!0)})]})})}
var oa=20
,sa=40
,ca=e=>e.length>sa?`${e.slice(0,sa)}…`:e
;function la({flow:e,index:t,step:n,result:r,onChange:i}){let{steps:a}=e
,o=r===void 0?n.next:it(n.on,r)
,c=rn(a,t)
,l=r===void 0?H(n,an(a,t)):nr(n,r)
,u=cn(n)?`jump.askAgain`:t+1<a.length?`jump.below`:`end`
;return s(`label`,{class:`flow-jump`,children:[s(`span`,{dir:`auto`,children:l}),s(`select`,{class:`field`,value:String(o??``),onChange:({currentTarget:e})=>i(cr(n,r,e.value||void 0)),children:[s(`option`,{value:``,children:z(r===void 0?u:`jump.none`)}),o!==void 0&&!c.includes(w(a,o))&&s(`option`,{children:String(o)}),c.map(t=>{let n=a[t]??{}
;return s(`option`,{value:E(n),children:[`${t+1}. ${B(n)}`,ca(R(e,n))].filter(Boolean).join(`: `)},t)})]})]})}
function ua(e){let{step:t}=e
,n=F(``)
,r=F([])
,i=new Set([...y(t),...nn(t),...r.value])
,a=()=>{r.value=[...r.value,n.value.trim()].filter(Boolean),n.value=``
}
;return s(Q,{...e,name:`next`,isGroup:!0,children:()=>s(`div`,{class:`admin-rows`,children:[[...i].map(t=>s(la,{...e,result:t},t)),s(la,{...e}),v(t)===`bot`&&s(`div`,{class:`flow-custom`,children:[s(`label`,{class:`labelled grow`,children:[s(`span`,{class:`soft`,children:z(`jump.custom`)}),s(`input`,{class:`field`,value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&a()})]}),s(f,{icon:b,iconLabel:z(`jump.add`),onClick:a})]})]})})}
function da(e){let{step:t,onChange:n}=e
,r=y(t).map(e=>({text:e,target:it(t.on,e)}))
,i=F(r)
,a=M(K(t,i.value),t)?i.value:r
,o=e=>{i.value=e,n(K(t,e))
}
,c=a.at(-1)?.text===``||a.length>=oa?a:[...a,{text:``}]
;return s(Q,{...e,name:`choices`,isGroup:!0,children:()=>s(`div`,{class:`admin-rows`,children:c.map((e,t)=>s(`div`,{class:`row`,children:[s(`input`,{class:`field`,dir:`auto`,"aria-label":z(`answer`,{number:t+1}),placeholder:z(`answer.new`),value:e.text,onInput:({currentTarget:n})=>o(a.toSpliced(t,1,{...e,text:n.value}))}),e.text&&s(le,{label:e.text,onRemove:()=>o(a.toSpliced(t,1))})]},t))})})}
var eo=[`choices`,`expect`,`save`,`announce`,`add_tags`,`send`,`keep`,`subject`]
,to=[`step`,`if`,`on`,`next`]
;function no({flow:e,index:t,onChange:n}){let{steps:r}=e
,i=r[t]??{}
,a=F(i).value
,[o,c]=[v(i),function(e){return[Y().anyOf?.find(({title:t})=>t===v(e)),Y()].flatMap(e=>e?.[`x-order`]??[]).filter(t=>!to.includes(t)&&(t in e||!(t===`within`&&nn(e).length===0||t===`expect`&&y(e).length>0)))}(i)]
,l={flow:e,index:t,step:i,onChange:e=>n(r.with(t,e))}
,u=c.filter(e=>e===o||eo.includes(e)||e in a)
,d=e=>e===`choices`?s(da,{...l},e):s(ia,{...l,name:e},e)
,p=({key:e=``})=>{let[n,r=``]=e.split(`.`)
;return n===String(t+1)&&![...c,`if`,`next`].includes(r)}
,m=e=>({disabled:!r[e]||[i,r[e]].some(e=>E(e)===`closed`),onClick:()=>n(r.toSpliced(t,1).toSpliced(e,0,i),e)})
;return s(G,{children:[s(`div`,{class:`row flow-head`,children:[s(`h2`,{id:`flow-step-title`,class:`grow`,tabIndex:-1,children:`${t+1}. ${B(i)}`}),s(f,{bare:!0,small:!0,icon:oe,iconLabel:z(`moveUp`),...m(t-1)}),s(f,{bare:!0,small:!0,icon:oe,class:`flow-down`,iconLabel:z(`moveDown`),...m(t+1)}),s(f,{bare:!0,small:!0,disabled:r.length===1,onClick:()=>n(or(r,t),Math.max(0,t-1)),children:z(`remove`)})]}),s(`div`,{class:`admin-notes`,children:s(Z,{select:e=>e.filter(p)})}),s(`div`,{class:`admin-fields`,children:[u.map(d),s(aa,{...l,onChange:`if`in i?l.onChange:e=>n(ei(r.with(t,e),t))}),o!==`close`&&s(ua,{...l}),s(ni,{title:z(`more`),reveal:!1,children:[c.filter(e=>!u.includes(e)).map(d),E(i)!==`closed`&&s(ro,{flow:e,index:t,onChange:n})]})]})]})}
function ro({flow:{steps:e},index:t,onChange:n}){let r=F(E(e[t]))
,i=n=>n!==``&&n!==`closed`&&[-1,t].includes(w(e,n))
,a=a=>{r.value=a,i(q(`flow`,a))&&n(ur(e,t,q(`flow`,a)))
}
,o=i(q(`flow`,r.value))?void 0:z(`nameTaken`)
;return s(l,{label:z(`key.step`),value:r.value,error:o,onInput:({currentTarget:e})=>a(e.value)})}
function io({flow:e,selected:t,reached:n,onChange:r}){let{steps:i}=e
,{errors:a}=I(h)
,o=F(null)
,c=F(0)
,[l,u]=[Math.min(t.value,i.length-1),o.value]
;C(()=>{c.value!==0&&(document.querySelector(`.flow-step[aria-current=true]`)?.scrollIntoView({block:`nearest`}),document.getElementById(`flow-step-title`)?.focus())
},[c.value]);
let d=e=>{t.value=e,c.value+=1
}
,p=(e,t)=>{r(e,t!==void 0),t!==void 0&&d(t)
}
,m=u===`closed`||u!==null&&T(i,u.from)
,k=(e,t)=>{let n=e===`closed`?{...t,step:on}:sr(i,t)
,r=e===`closed`?[...i,n]:dr(i,e,n,V(m))
,a=w(r,E(n))
;o.value=null;
let s=v(n)===`pass`?lr(r,a,V(m)):ei(r,a)
;p(ti(s,a,V(m)),a)
}
;return s(G,{children:[s(`div`,{class:`flow-picture`,children:[s(di,{flow:e,selected:l,reached:n,hasError:e=>g(a,[String(e+1)],!0).length>0,onSelect:d,onAdd:e=>o.value=e}),w(i,`closed`)<0&&s(f,{small:!0,bare:!0,icon:b,onClick:()=>o.value=`closed`,children:z(`add.afterChat`)})]}),s(`section`,{class:`flow-form`,"aria-labelledby":`flow-step-title`,children:s(no,{flow:e,index:l,onChange:p},`${c.value} ${l}`)}),u&&s(se,{title:z(`add`),onClose:()=>o.value=null,children:s(`div`,{class:`admin-choice-tiles`,children:dn.filter(e=>!m||![`bot`,`close`].includes(e)).map(t=>{let n=sn(t,e)
,r=!n&&L(`needs.${t}`)||z(`action.${t}.detail`)
;return s(ar,{icon:ii[t],title:z(`action.${t}`),detail:r,onSelect:n&&(()=>k(u,n))},t)})})})]})}
function ao({text:e,onChange:t}){let{errors:n,warnings:r}=I(h)
,i=D(null)
,a=e.split(`
`)
,o=e=>{let t=a.slice(0,e-1).reduce((e,t)=>e+t.length+1,0)
;i.current?.focus({preventScroll:!0}),i.current?.setSelectionRange(t,t+(a[e-1]?.length??0)),i.current?.previousElementSibling?.children[e-1]?.scrollIntoView({block:`nearest`})
}
,c=[...n,...r]
,l=e=>e?n.includes(e)?`error`:`warning`:``
;return s(`div`,{class:`flow-wide`,children:[s(`div`,{class:`editor`,dir:`ltr`,children:[s(`div`,{class:`numbers`,"aria-hidden":`true`,children:a.map((e,t)=>s(`div`,{class:l(c.find(({line:e})=>e===t+1)),children:t+1},t))}),s(`textarea`,{ref:i,"aria-label":z(`text`),"aria-describedby":`flow-findings`,"aria-invalid":n.length>0||void 0,wrap:`off`,spellcheck:!1,autocapitalize:`off`,rows:a.length+1,value:e,onInput:({currentTarget:e})=>t(e.value)})]}),s(`div`,{id:`flow-findings`,class:`admin-notes`,children:c.map((e,t)=>s(`p`,{class:l(e),children:[e.line!==void 0&&s(`button`,{type:`button`,onClick:()=>o(e.line??1),children:z(`line`,{line:e.line})}),s(`span`,{lang:S(e.message),children:d(_(e.message))})]},t))})]})}
var oo=e=>t=>{t.preventDefault();
let n=t.currentTarget
,r=[...new FormData(n)].map(([e,t])=>[e,String(t).trim()])
;e(Object.fromEntries(r.filter(([,e])=>e)),n)
}
;function so({catalog:e,onStart:t}){let n=e(`service`).map(({name:e,title:t})=>({value:e,label:t}))
,r=[...new Set([p.value.slice(0,2),...ce])]
;return n.length===0?s(`p`,{class:`soft`,children:z(`needs.service`)}):s(`form`,{class:`admin-rows`,onSubmit:oo(({service:e,unstaffed:n,signedIn:r,...i})=>t({service:e,unstaffed:!!n,begin:r?{...i,identity:`trial`}:i})),children:[s(`p`,{class:`soft`,children:z(`trial.help`)}),s(f,{type:`submit`,children:z(`trial.start`)}),s(`details`,{children:[s(`summary`,{children:z(`trial.circumstances`)}),s(`div`,{class:`admin-rows`,children:[n.length>1&&s(l,{name:`service`,label:z(`trial.service`),choices:n,emptyLabel:z(`trial.anyService`)}),s(l,{name:`at`,type:`datetime-local`,label:z(`trial.at`),defaultValue:function(){let e=new Date
;for(;e.getUTCDay()%6==0;)e.setUTCDate(e.getUTCDate()+1);
return`${e.toISOString().slice(0,10)}T12:00`}()}),s(l,{name:`customer`,label:z(`var.nick`),defaultValue:`Maria`}),s(l,{name:`contact.email`,label:z(`var.contact.email`)}),s(l,{name:`customer.language`,label:z(`trial.language`),choices:r.map(e=>({value:e,label:c(e)}))}),[`signedIn`,`unstaffed`].map(e=>s(`label`,{class:`admin-check`,children:[s(`input`,{type:`checkbox`,name:e}),z(`trial.${e}`)]},e))]})]})]})}
function co({trial:{entries:e,possible:t,expected_values:n},onAct:r}){let i=t.includes(`say`)
,a=e.findLast(({kind:e,choices:t})=>t.length>0||e!==`message`)
,o=e=>oo((t,n)=>{let i=e(t)
;i&&r(i),n.reset()
})
,c=[`solved`,`agent`,`failed`].map(e=>({value:e,label:nr({},e)}))
;return s(G,{children:[s(`div`,{class:`row wrap flow-answers`,children:i&&a?.choices.map(e=>s(f,{small:!0,onClick:()=>r({kind:`say`,text:e}),children:e},e))}),t.includes(`bot`)&&s(`form`,{class:`admin-rows`,onSubmit:o(({text:e,result:t})=>({kind:`bot`,text:e,result:t})),children:[s(l,{name:`text`,label:z(`trial.botText`),autocomplete:`off`}),s(l,{name:`result`,label:z(`trial.botResult`),choices:c,emptyLabel:z(`trial.botContinues`)}),s(f,{type:`submit`,small:!0,children:z(`trial.bot`)})]}),t.includes(`respond`)&&s(`form`,{class:`admin-rows`,onSubmit:o(e=>({kind:`respond`,values:e})),children:[n.map(e=>s(l,{name:e,label:er(e),autocomplete:`off`},e)),s(f,{type:`submit`,small:!0,children:z(`trial.respond`)})]}),s(`form`,{class:`row flow-composer`,onSubmit:o(({text:e})=>e&&i?{kind:`say`,text:e}:void 0),children:[s(`input`,{name:`text`,class:`field`,dir:`auto`,autocomplete:`off`,maxLength:2e3,readOnly:!i,"aria-label":z(`trial.write`),placeholder:z(i?`trial.write`:`trial.closed`)}),s(f,{type:`submit`,icon:x,iconLabel:z(`trial.send`),"aria-disabled":!i})]}),s(`div`,{class:`row wrap`,children:[`accept`,`end`,`reject`,`wait`].filter(e=>t.includes(e)).map(e=>s(f,{small:!0,onClick:()=>r({kind:e}),children:z(`trial.${e}`)},e))})]})}
function lo(e){let t=F(null)
,n=F(0)
,r=D(null)
,i=e=>{t.value=e,n.value+=1,r.current?.focus()
}
;return s(`section`,{class:`flow-trial`,"aria-labelledby":`flow-trial-title`,children:[s(`div`,{class:`row flow-head`,children:[s(`h2`,{id:`flow-trial-title`,class:`grow`,tabIndex:-1,ref:r,children:z(`trial`)}),t.value&&s(f,{small:!0,bare:!0,onClick:()=>i(t.value),children:z(`trial.restart`)}),t.value&&s(f,{small:!0,bare:!0,onClick:()=>i(null),children:z(`trial.stop`)})]}),s(`div`,{hidden:t.value!==null,children:s(so,{catalog:e.catalog,onStart:i})}),t.value&&s(uo,{...e,script:t.value},n.value)]})}
function uo({name:e,catalog:t,reached:n,script:r}){let i=N()
,a=F([])
,c=D(null)
,l=D(null)
,u=()=>!!i.check.value?.outcome?.errors.length
,{data:d,problem:f}=te(async()=>{let[t,n]=[i.entries.peek().map(en),a.peek()]
;if(u()||t.length>0&&!i.isChecked.peek())return l.current;let s={edits:t,script:{...r,actions:n}}
;return{...await o(`POST /v1/admin/flows/{name}/trial`,{path:{name:e},body:s,timeoutMs:st}),sent:n}},e,JSON.stringify([at.value,i.isChecked.value&&i.check.value?.input,a.value]))
,p=d.value
;l.current=p,C(()=>c.current?.scrollTo(0,c.current.scrollHeight),[p]),si(()=>(n.value=p?.entries.findLast(({kind:e})=>e===`step`)?.name,()=>n.value=void 0),[p]);
let m=e=>{a.value=[...a.value.slice(0,p?.sent===a.value?p.played:void 0),e],document.activeElement?.closest(`.flow-composer`)||c.current?.focus()
}
,k=p?.entries.filter(({kind:e})=>e!==`step`)??[]
;return s(G,{children:[s(`div`,{class:`flow-log`,role:`log`,"aria-labelledby":`flow-trial-title`,tabIndex:0,ref:c,children:k.map((e,n)=>s(es,{entry:e,catalog:t,pause:e.after_ms-(k[n-1]?.after_ms??0)},n))}),p?.template_errors.map(t=>s(P,{kind:`warning`,children:z(`trial.templateFailed`,{error:t.replace(`flow.${e}.`,``)})},t)),u()?s(P,{kind:`warning`,children:z(`trial.invalid`)}):f.value?s(P,{kind:`error`,children:A(f.value.details)}):p&&s(co,{trial:p,onAct:m})]})}
function es({entry:{kind:e,name:t,text:n},catalog:r,pause:i}){return e===`step`?null:s(G,{children:[i>0&&s(`p`,{class:`flow-event`,children:z(`trial.later`,{time:function(e){let[t,n]=e>=1728e5?[864e5,`d`]:e>=72e5?[36e5,`h`]:e>=12e4?[6e4,`m`]:[1e3,`s`]
;return ot({"x-kind":`duration`},`${Math.ceil(e/t)}${n}`)}(i)})}),e===`customer`||e===`message`||e===`note`?s(`p`,{class:`flow-bubble flow-${e}`,dir:`auto`,children:[e===`note`?s(`b`,{children:[z(`trial.note`),` `]}):s(`span`,{class:`unseen`,children:[t,`: `]}),n]}):s(`p`,{class:`flow-event`,children:z(`trial.${e}`,{name:e===`queued`?dt(r,`queue`,t):t,text:n})})]})}
var ts=1e3
;function ns({stored:e,values:t,errors:n,warnings:r}){let i=N()
,a=lt(...rr)
,c=F(`diagram`)
,l=F(0)
,u=F(void 0)
,d=F([])
,[p,m,k]=[String(t.toml),t.steps,c.value===`text`]
,{data:O,problem:_}=function(e,t){return te(async()=>t&&o(`POST /v1/admin/flows/{name}/convert`,{path:{name:e},body:t}),JSON.stringify([e,t]))}(e.name,k?m&&t:p?{toml:p}:void 0)
,[U,G]=[m??O.value?.steps,m?O.value?.toml:p]
,b=M(d.value.at(-1)?.after,t)?d.value:[]
,x=b.at(-1)
,S=(n,r)=>{let a=j({toml:p},`steps`,M(n,O.value?.steps)?void 0:n)
,o=r?0:Date.now()
,s=x&&!r&&o-x.at<ts
;d.value=s?b.with(-1,{...x,after:a,at:o}):[...b,{before:t,after:a,at:o}].slice(-50),i.put(e,a)
}
,C=()=>{d.value=b.slice(0,-1),x&&i.put(e,x.before)
}
,W=s(`p`,{class:`soft flow-wide`,children:ut(`loading`)})
;return a?s(`div`,{class:`admin-flow`,children:[s(`div`,{class:`row wrap flow-tools`,children:[s(`div`,{class:`flow-views`,role:`group`,"aria-label":z(`view`),children:[`diagram`,`text`].map(e=>s(f,{small:!0,bare:!0,"aria-pressed":c.value===e,onClick:()=>c.value=e,children:z(`view.${e}`)},e))}),!k&&s(f,{small:!0,bare:!0,icon:ln,"aria-disabled":!x,onClick:C,children:z(`undo`)}),s(`span`,{class:`grow`}),s(rs,{name:e.name,catalog:a})]}),s(h.Provider,{value:{section:`flow`,name:e.name,isNew:!0,errors:n,warnings:r},children:_.value?s(`div`,{class:`flow-wide`,children:s(P,{kind:`error`,children:_.value.status===422?z(`unreadable`):A(_.value.details)})}):k?G===void 0?W:s(ao,{text:G,onChange:t=>i.put(e,{toml:t})}):U?s(io,{flow:{steps:U,catalog:a},selected:l,reached:u.value,onChange:S}):W}),s(lo,{name:e.name,catalog:a,reached:u})]}):W}
function rs({name:e,catalog:t}){let n=N()
,r=t(`service`)
,o=r.filter(({values:t})=>t.flow===e)
,c=o.length>0?z(`usedBy`,{services:o.map(({title:e})=>e).join(`, `)}):z(`unused`)
;return s(`div`,{class:o.length>0?void 0:`flow-unused`,children:s(u,{label:c,icon:o.length>0?a:i,worded:!0,form:!0,children:s(`div`,{class:`admin-rows flow-services`,children:[s(`p`,{class:`soft`,children:z(`usedBy.help`)}),r.map(t=>{let r=t.base?.flow===e?void 0:t.base?.flow
;return s(de,{checked:o.includes(t),onToggle:()=>n.put(t,j(t.values,`flow`,o.includes(t)?r:e)),children:t.title},t.name)})]})})})}
export{ns as default};