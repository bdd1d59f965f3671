import{$r as e,Ar as t,Br as n,Cn as r,En as i,Et as a,F as o,Fr as s,Ft as c,Ht as l,Mt as u,Qr as d,Qt as f,Rt as p,Tt as m,Ur as h,Xn as g,Xt as _,Zt as v,_n as y,_t as b,br as x,cn as S,ei as C,fn as ee,gt as w,ii as T,jt as te,ln as ne,pt as re,ri as ie,ti as ae,tn as oe,vn as se,xn as ce,xr as le,yt as ue}from"./shared.js";import{c as de,i as et,m as tt,p as E,r as nt,u as rt}from"./Fields.js";import{B as it,W as at,X as D,_ as ot,a as st,at as O,et as k,f as ct,g as lt,lt as ut,nt as A,x as dt}from"./words.js";import{i as en,r as tn}from"./catalog.js";import{a as j,c as nn}from"./Link.js";import{t as M}from"./Notice.js";import{C as rn,D as N,E as P,O as an,S as F,T as I,_ as on,a as sn,b as cn,c as L,d as ln,f as un,g as dn,h as er,k as R,l as z,m as tr,o as nr,p as rr,r as B,s as V,t as ir,u as ar,v as H,w as U,y as W}from"./templates.js";import{t as or}from"./Tile.js";import{a as sr,c as G,i as cr,l as lr,n as ur,o as dr,r as ei,s as K,t as ti}from"./edit.js";import{r as ni,t as ri}from"./Fold.js";import{r as q}from"./NewEntry.js";var ii={say:u,ask:f,queue:v,pass:se,close:c,bot:te,set:y,wait:p,call:_,mail:oe}
,ai=20
,oi=28
,si=7
,ci=22
,li=42
,ui=12
;function di(e){let t=[]
,n=[]
,r=e.map(([e,t],n)=>({index:n,low:Math.min(e,t),high:Math.max(e,t)}))
;for(let{index:e,low:i,high:a}
of r.sort((e,t)=>e.high-e.low-(t.high-t.low))){let r=t.findIndex(e=>e.every(([e,t])=>t<i||e>a))
,o=r<0?t.length:r
;t[o]=[...t[o]??[],[i,a]],n[e]=o
}return n}
function ea(e){let t=li
,n=[`M120 0v${t-1}`]
,r=[...e,void 0].map((r,i)=>{let a=r?rn(e,i):[]
,o=r&&!(`next`in r)&&H(r)!==`queue`
,s=a.find(({kind:e})=>e===`next`&&o)
,c=a.filter(e=>e!==s)
,l=r?1+Number(`if`in r)+Number(H(r)!==`pass`):1
,u={step:r,top:t,height:14+ai*l+oi*c.length,exits:c,down:s}
,d=s?li:ci
;return a.some(({to:e})=>e===i+1)&&n.push(`M120 ${t+u.height}v${d-1}`),t+=u.height+d,u})
,i=r.flatMap(e=>e.exits.flatMap(({from:t,to:n},i)=>{let[a,o]=[r[n],e.top+e.height-oi*(e.exits.length-i-.5)]
;return a&&n!==t+1?[[o,a.top+si+ai/2]]:[]}))
,a=di(i)
,o=e=>258+ui*e
,s=i.map(([e,t],n)=>`M240 ${e}H${o(a[n]??0)}V${t}H242`)
;return{boxes:r,arrows:[...n,...s],width:o(Math.max(2,...a))+4,height:t-ci+1}}
var J=({label:e,onClick:t})=>i(`button`,{type:`button`,class:`flow-add`,"aria-label":e,title:e,onClick:t,children:i(S,{size:`small`})})
;function ta(e){let{steps:t}=e.flow
,{boxes:n,arrows:r,width:a,height:o}=ea(t)
;return i(`div`,{class:`admin-diagram`,dir:`ltr`,style:{width:`${a}px`,height:`${o}px`,"--box":`240px`},children:[i(`svg`,{width:a,height:o,"aria-hidden":`true`,children:[i(`marker`,{id:`arrow`,viewBox:`0 0 8 8`,refX:`7`,refY:`4`,markerWidth:`7`,markerHeight:`7`,orient:`auto`,children:i(`path`,{d:`M1 1l6 3-6 3`})}),r.map(e=>i(`path`,{d:e,"marker-end":`url(#arrow)`},e))]}),i(J,{label:R(`add.first`),onClick:()=>e.onAdd(F(t,-1))}),i(`ol`,{"aria-label":R(`diagram`),children:n.map((n,r)=>i(`li`,{class:n.step?I(t,r)?`after`:``:`flow-end`,style:{top:`${n.top}px`,height:`${n.height}px`},children:n.step?i(na,{...e,...n,step:n.step,index:r}):R(`end`)},r))})]})}
function na({flow:e,step:t,index:n,exits:a,down:o,selected:s,reached:c,hasError:l,onSelect:u,onAdd:d}){let f=l(n)?r:ii[H(t)]
,[p,m]=[n+1,er(e,t)]
,h=`if`in t&&R(`if`,{condition:nr(e).get(String(t.if))??String(t.if)})
,g=t=>t<0?`?`:t===e.steps.length?R(`end`):t+1
;return i(T,{children:[i(`button`,{type:`button`,class:`flow-step`,"aria-current":n===s,onClick:()=>u(n),children:[i(`span`,{class:`row ${l(n)?`flow-error`:``}`,children:[i(f,{size:`small`}),i(`b`,{class:`grow cut`,children:`${p}. ${z(t)}`}),l(n)?i(`span`,{children:R(`hasError`)}):c===P(t)?i(`span`,{class:`flow-reached`,children:R(`reached`)}):I(e.steps,n)&&i(`span`,{class:`soft`,children:R(`afterChat`)})]}),h&&i(`span`,{class:`cut soft`,title:h,children:h}),i(`span`,{class:`cut`,dir:`auto`,title:m,children:m})]}),a.map(e=>i(`div`,{class:`flow-exit`,children:[i(`span`,{class:`grow cut`,children:V(t,e)}),` `,i(`span`,{class:`soft`,children:[`→ `,g(e.to)]}),e.kind!==`closed`&&i(J,{label:R(`add.branch`,{number:p,branch:V(t,e)}),onClick:()=>d(e)})]},`${e.kind} ${e.result}`)),o&&i(J,{label:R(`add.after`,{number:p}),onClick:()=>d(o)})]})}
var Y=()=>it(dt(`flow`))
,X=e=>L(`key.${e}`)??x(e)
;function Z({select:e,instead:t}){let{errors:n,warnings:a}=d(E)
,o=e=>e.startsWith(`has no action`)?R(`noTarget`):b(e).replace(/`(\w+)`/g,(e,t)=>`“${L(`key.${t}`)??t}”`)
;return e([...n,...a]).map(e=>i(`p`,{class:n.includes(e)?`error`:`warning`,children:[i(r,{size:`small`}),t??i(ni,{text:o(e.message),lang:w(e.message)})]},e.message))}
function Q({index:e,step:t,name:n,isGroup:r,children:a}){let o=ae()
,s=t=>tt(t,[String(e+1),n],!0)
,c=s(d(E).errors).length>0
,[l,u]=[{"aria-describedby":`${o}-notes`},L(`help.${n}`)]
;return i(`div`,{class:`admin-field wide`,...r&&{role:`group`,"aria-labelledby":`${o}-label`,...l},children:[r?i(`span`,{id:`${o}-label`,children:X(n)}):i(`label`,{for:o,children:X(n)}),i(`div`,{children:[a({id:o,...l,"aria-invalid":c||void 0}),i(`div`,{id:`${o}-notes`,class:`admin-notes`,children:[i(Z,{select:s,instead:t[n]===``?R(`required`):void 0}),u&&i(`p`,{children:u})]})]})]})}
var ra={save:`customer.`,set:`system.`,keep:`system.`}
,ia=/^(customer|staff|system)\.|^(disposition|idle_(alert|close)_after)$/
,aa=(e,t)=>k(e)?Object.fromEntries(Object.entries(e).map(([e,n])=>[t(e),n])):t(String(e))
;function oa(e){let{flow:t,index:n,step:r,name:a,onChange:o}=e
,[s,c]=[at(Y(),[a]),[String(n+1),a]]
,[l=``,u,d]=[ra[a],r[a],ar(t.steps)]
,f=e=>e.startsWith(l)&&p(e.slice(l.length))===e?e.slice(l.length):e
,p=e=>ia.test(e)&&(a!==`save`||e.includes(`.`))?e:l+e
,m=u===void 0?void 0:ln(l?aa(u,f):u,t.steps)
,h=e=>{let t=O(r,a,e===void 0?void 0:un(l?aa(e,p):e,[...d]))
,n=H(r)
;o(H(t)===n?t:{...t,[n]:n===`set`?{}:``})
}
,g=e=>{let t=(t=``)=>`${String(t).trimEnd()} ${e}`.trimStart()
;h(k(m)?Object.fromEntries(Object.entries(m).map(([e,n])=>[e,t(n)])):t(m))
}
,_=X(a)
;return i(Q,{...e,isGroup:!et(s,c),children:e=>i(`div`,{class:`admin-rows flow-control`,children:[i(nt,{schema:s,path:c,value:m,base:void 0,label:_,required:a===H(r),input:e,onChange:h}),(s[`x-kind`]===`localized`||a===`mail`)&&i(`select`,{class:`field fit quiet`,"aria-label":R(`placeholder.label`,{label:_}),value:``,onChange:({currentTarget:e})=>g(e.value),children:[i(`option`,{value:``,children:R(`placeholder`)}),[...d.keys()].map(e=>i(`option`,{children:e},e))]})]})})}
var $=`?`
;function sa(e){let{flow:t,step:n,onChange:r}=e
,[a,o]=[nr(t),String(n.if??``)]
,s=h(!1)
,c=s.value||o!==``&&!a.has(o)
,l=(e,t)=>{s.value=t,r(O(n,`if`,e||void 0))
}
;return i(Q,{...e,name:`if`,children:e=>i(`div`,{class:`admin-rows`,children:[i(`select`,{...e,class:`field`,value:c?$:o,onChange:({currentTarget:{value:e}})=>l(e===$?o:e,e===$),children:[i(`option`,{value:``,children:R(`if.always`)}),[...a].map(([e,t])=>i(`option`,{value:e,children:R(`if`,{condition:t})},e)),i(`option`,{value:$,children:R(`if.custom`)})]}),c&&i(`input`,{class:`field`,"aria-label":R(`if.custom`),spellcheck:!1,value:o,onInput:({currentTarget:e})=>l(e.value,!0)})]})})}
var ca=20
,la=40
,ua=e=>e.length>la?`${e.slice(0,la)}…`:e
;function da({flow:e,index:t,step:n,result:r,onChange:a}){let{steps:o}=e
,s=r===void 0?n.next:D(n.on,r)
,c=an(o,t)
,l=r===void 0?V(n,F(o,t)):rr(n,r)
,u=cn(n)?`jump.askAgain`:t+1<o.length?`jump.below`:`end`
;return i(`label`,{class:`flow-jump`,children:[i(`span`,{dir:`auto`,children:l}),i(`select`,{class:`field`,value:String(s??``),onChange:({currentTarget:e})=>a(lr(n,r,e.value||void 0)),children:[i(`option`,{value:``,children:R(r===void 0?u:`jump.none`)}),s!==void 0&&!c.includes(U(o,s))&&i(`option`,{children:String(s)}),c.map(t=>{let n=o[t]??{}
;return i(`option`,{value:P(n),children:[`${t+1}. ${z(n)}`,ua(er(e,n))].filter(Boolean).join(`: `)},t)})]})]})}
function eo(e){let{step:t}=e
,n=h(``)
,r=h([])
,a=new Set([...W(t),...N(t),...r.value])
,o=()=>{r.value=[...r.value,n.value.trim()].filter(Boolean),n.value=``
}
;return i(Q,{...e,name:`next`,isGroup:!0,children:()=>i(`div`,{class:`admin-rows`,children:[[...a].map(t=>i(da,{...e,result:t},t)),i(da,{...e}),H(t)===`bot`&&i(`div`,{class:`flow-custom`,children:[i(`label`,{class:`labelled grow`,children:[i(`span`,{class:`soft`,children:R(`jump.custom`)}),i(`input`,{class:`field`,value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&o()})]}),i(m,{icon:S,iconLabel:R(`jump.add`),onClick:o})]})]})})}
function to(e){let{step:t,onChange:n}=e
,r=W(t).map(e=>({text:e,target:D(t.on,e)}))
,a=h(r)
,o=A(G(t,a.value),t)?a.value:r
,s=e=>{a.value=e,n(G(t,e))
}
,c=o.at(-1)?.text===``||o.length>=ca?o:[...o,{text:``}]
;return i(Q,{...e,name:`choices`,isGroup:!0,children:()=>i(`div`,{class:`admin-rows`,children:c.map((e,t)=>i(`div`,{class:`row`,children:[i(`input`,{class:`field`,dir:`auto`,"aria-label":R(`answer`,{number:t+1}),placeholder:R(`answer.new`),value:e.text,onInput:({currentTarget:n})=>s(o.toSpliced(t,1,{...e,text:n.value}))}),e.text&&i(rt,{label:e.text,onRemove:()=>s(o.toSpliced(t,1))})]},t))})})}
var no=[`choices`,`expect`,`save`,`announce`,`add_tags`,`send`,`keep`,`subject`]
,ro=[`step`,`if`,`on`,`next`]
;function io(e){let t=Y().anyOf?.find(({title:t})=>t===H(e))
,n=t=>t===`within`&&N(e).length===0||t===`expect`&&W(e).length>0
;return[t,Y()].flatMap(e=>e?.[`x-order`]??[]).filter(t=>!ro.includes(t)&&(t in e||!n(t)))}
function ao({flow:e,index:t,onChange:n}){let{steps:r}=e
,a=r[t]??{}
,o=h(a).value
,[s,c]=[H(a),io(a)]
,l={flow:e,index:t,step:a,onChange:e=>n(r.with(t,e))}
,u=c.filter(e=>e===s||no.includes(e)||e in o)
,d=e=>e===`choices`?i(to,{...l},e):i(oa,{...l,name:e},e)
,f=({key:e=``})=>{let[n,r=``]=e.split(`.`)
;return n===String(t+1)&&![...c,`if`,`next`].includes(r)}
,p=e=>({disabled:!r[e]||[a,r[e]].some(e=>P(e)===`closed`),onClick:()=>n(r.toSpliced(t,1).toSpliced(e,0,a),e)})
;return i(T,{children:[i(`div`,{class:`row flow-head`,children:[i(`h2`,{id:`flow-step-title`,class:`grow`,tabIndex:-1,children:`${t+1}. ${z(a)}`}),i(m,{bare:!0,small:!0,icon:ce,iconLabel:R(`moveUp`),...p(t-1)}),i(m,{bare:!0,small:!0,icon:ce,class:`flow-down`,iconLabel:R(`moveDown`),...p(t+1)}),i(m,{bare:!0,small:!0,disabled:r.length===1,onClick:()=>n(sr(r,t),Math.max(0,t-1)),children:R(`remove`)})]}),i(`div`,{class:`admin-notes`,children:i(Z,{select:e=>e.filter(f)})}),i(`div`,{class:`admin-fields`,children:[u.map(d),i(sa,{...l,onChange:`if`in a?l.onChange:e=>n(K(r.with(t,e),t))}),s!==`close`&&i(eo,{...l}),i(ri,{title:R(`more`),reveal:!1,children:[c.filter(e=>!u.includes(e)).map(d),P(a)!==`closed`&&i(oo,{flow:e,index:t,onChange:n})]})]})]})}
function oo({flow:{steps:e},index:t,onChange:n}){let r=h(P(e[t]))
,o=n=>n!==``&&n!==`closed`&&[-1,t].includes(U(e,n))
,s=i=>{r.value=i,o(q(`flow`,i))&&n(dr(e,t,q(`flow`,i)))
}
,c=o(q(`flow`,r.value))?void 0:R(`nameTaken`)
;return i(a,{label:R(`key.step`),value:r.value,error:c,onInput:({currentTarget:e})=>s(e.value)})}
function so({flow:e,selected:t,reached:n,onChange:r}){let{steps:a}=e
,{errors:o}=d(E)
,s=h(null)
,c=h(0)
,[l,u]=[Math.min(t.value,a.length-1),s.value]
;C(()=>{c.value!==0&&(document.querySelector(`.flow-step[aria-current=true]`)?.scrollIntoView({block:`nearest`}),document.getElementById(`flow-step-title`)?.focus())
},[c.value]);
let f=e=>{t.value=e,c.value+=1
}
,p=(e,t)=>{r(e,t!==void 0),t!==void 0&&f(t)
}
,g=u===`closed`||u!==null&&I(a,u.from)
,_=(e,t)=>{let n=e===`closed`?{...t,step:on}:cr(a,t)
,r=e===`closed`?[...a,n]:ei(a,e,n,B(g))
,i=U(r,P(n))
;s.value=null;
let o=H(n)===`pass`?ur(r,i,B(g)):K(r,i)
;p(ti(o,i,B(g)),i)
}
;return i(T,{children:[i(`div`,{class:`flow-picture`,children:[i(ta,{flow:e,selected:l,reached:n,hasError:e=>tt(o,[String(e+1)],!0).length>0,onSelect:f,onAdd:e=>s.value=e}),U(a,`closed`)<0&&i(m,{small:!0,bare:!0,icon:S,onClick:()=>s.value=`closed`,children:R(`add.afterChat`)})]}),i(`section`,{class:`flow-form`,"aria-labelledby":`flow-step-title`,children:i(ao,{flow:e,index:l,onChange:p},`${c.value} ${l}`)}),u&&i(ue,{title:R(`add`),onClose:()=>s.value=null,children:i(`div`,{class:`admin-choice-tiles`,children:dn.filter(e=>!g||![`bot`,`close`].includes(e)).map(t=>{let n=sn(t,e)
,r=!n&&L(`needs.${t}`)||R(`action.${t}.detail`)
;return i(or,{icon:ii[t],title:R(`action.${t}`),detail:r,onSelect:n&&(()=>_(u,n))},t)})})})]})}
function co({text:t,onChange:n}){let{errors:r,warnings:a}=d(E)
,o=e(null)
,s=t.split(`
`)
,c=e=>{let t=s.slice(0,e-1).reduce((e,t)=>e+t.length+1,0)
;o.current?.focus({preventScroll:!0}),o.current?.setSelectionRange(t,t+(s[e-1]?.length??0)),o.current?.previousElementSibling?.children[e-1]?.scrollIntoView({block:`nearest`})
}
,l=[...r,...a]
,u=e=>e?r.includes(e)?`error`:`warning`:``
;return i(`div`,{class:`flow-wide`,children:[i(`div`,{class:`editor`,dir:`ltr`,children:[i(`div`,{class:`numbers`,"aria-hidden":`true`,children:s.map((e,t)=>i(`div`,{class:u(l.find(({line:e})=>e===t+1)),children:t+1},t))}),i(`textarea`,{ref:o,"aria-label":R(`text`),"aria-describedby":`flow-findings`,"aria-invalid":r.length>0||void 0,wrap:`off`,spellcheck:!1,autocapitalize:`off`,rows:s.length+1,value:t,onInput:({currentTarget:e})=>n(e.value)})]}),i(`div`,{id:`flow-findings`,class:`admin-notes`,children:l.map((e,t)=>i(`p`,{class:u(e),children:[e.line!==void 0&&i(`button`,{type:`button`,onClick:()=>c(e.line??1),children:R(`line`,{line:e.line})}),i(`span`,{lang:w(e.message),children:le(b(e.message))})]},t))})]})}
var lo=e=>t=>{t.preventDefault();
let n=t.currentTarget
,r=[...new FormData(n)].map(([e,t])=>[e,String(t).trim()])
;e(Object.fromEntries(r.filter(([,e])=>e)),n)
}
;function uo(){let e=new Date
;for(;e.getUTCDay()%6==0;)e.setUTCDate(e.getUTCDate()+1);
return`${e.toISOString().slice(0,10)}T12:00`}
function es({catalog:e,onStart:r}){let o=e(`service`).map(({name:e,title:t})=>({value:e,label:t}))
,c=[...new Set([n.value.slice(0,2),...s])]
;return o.length===0?i(`p`,{class:`soft`,children:R(`needs.service`)}):i(`form`,{class:`admin-rows`,onSubmit:lo(({service:e,unstaffed:t,signedIn:n,...i})=>r({service:e,unstaffed:!!t,begin:n?{...i,identity:`trial`}:i})),children:[i(`p`,{class:`soft`,children:R(`trial.help`)}),i(m,{type:`submit`,children:R(`trial.start`)}),i(`details`,{children:[i(`summary`,{children:R(`trial.circumstances`)}),i(`div`,{class:`admin-rows`,children:[o.length>1&&i(a,{name:`service`,label:R(`trial.service`),choices:o,emptyLabel:R(`trial.anyService`)}),i(a,{name:`at`,type:`datetime-local`,label:R(`trial.at`),defaultValue:uo()}),i(a,{name:`customer`,label:R(`var.nick`),defaultValue:`Maria`}),i(a,{name:`contact.email`,label:R(`var.contact.email`)}),i(a,{name:`customer.language`,label:R(`trial.language`),choices:c.map(e=>({value:e,label:t(e)}))}),[`signedIn`,`unstaffed`].map(e=>i(`label`,{class:`admin-check`,children:[i(`input`,{type:`checkbox`,name:e}),R(`trial.${e}`)]},e))]})]})]})}
function ts({trial:{entries:e,possible:t,expected_values:n},onAct:r}){let o=t.includes(`say`)
,s=e.findLast(({kind:e,choices:t})=>t.length>0||e!==`message`)
,c=e=>lo((t,n)=>{let i=e(t)
;i&&r(i),n.reset()
})
,l=[`solved`,`agent`,`failed`].map(e=>({value:e,label:rr({},e)}))
;return i(T,{children:[i(`div`,{class:`row wrap flow-answers`,children:o&&s?.choices.map(e=>i(m,{small:!0,onClick:()=>r({kind:`say`,text:e}),children:e},e))}),t.includes(`bot`)&&i(`form`,{class:`admin-rows`,onSubmit:c(({text:e,result:t})=>({kind:`bot`,text:e,result:t})),children:[i(a,{name:`text`,label:R(`trial.botText`),autocomplete:`off`}),i(a,{name:`result`,label:R(`trial.botResult`),choices:l,emptyLabel:R(`trial.botContinues`)}),i(m,{type:`submit`,small:!0,children:R(`trial.bot`)})]}),t.includes(`respond`)&&i(`form`,{class:`admin-rows`,onSubmit:c(e=>({kind:`respond`,values:e})),children:[n.map(e=>i(a,{name:e,label:tr(e),autocomplete:`off`},e)),i(m,{type:`submit`,small:!0,children:R(`trial.respond`)})]}),i(`form`,{class:`row flow-composer`,onSubmit:c(({text:e})=>e&&o?{kind:`say`,text:e}:void 0),children:[i(`input`,{name:`text`,class:`field`,dir:`auto`,autocomplete:`off`,maxLength:2e3,readOnly:!o,"aria-label":R(`trial.write`),placeholder:R(o?`trial.write`:`trial.closed`)}),i(m,{type:`submit`,icon:ee,iconLabel:R(`trial.send`),"aria-disabled":!o})]}),i(`div`,{class:`row wrap`,children:[`accept`,`end`,`reject`,`wait`].filter(e=>t.includes(e)).map(e=>i(m,{small:!0,onClick:()=>r({kind:e}),children:R(`trial.${e}`)},e))})]})}
function ns(t){let n=h(null)
,r=h(0)
,a=e(null)
,o=e=>{n.value=e,r.value+=1,a.current?.focus()
}
;return i(`section`,{class:`flow-trial`,"aria-labelledby":`flow-trial-title`,children:[i(`div`,{class:`row flow-head`,children:[i(`h2`,{id:`flow-trial-title`,class:`grow`,tabIndex:-1,ref:a,children:R(`trial`)}),n.value&&i(m,{small:!0,bare:!0,onClick:()=>o(n.value),children:R(`trial.restart`)}),n.value&&i(m,{small:!0,bare:!0,onClick:()=>o(null),children:R(`trial.stop`)})]}),i(`div`,{hidden:n.value!==null,children:i(es,{catalog:t.catalog,onStart:o})}),n.value&&i(rs,{...t,script:n.value},r.value)]})}
function rs({name:t,catalog:n,reached:r,script:a}){let o=j()
,s=h([])
,c=e(null)
,l=e(null)
,u=()=>!!o.check.value?.outcome?.errors.length
,{data:d,problem:f}=re(async()=>{let[e,n]=[o.entries.peek().map(nn),s.peek()]
;if(u()||e.length>0&&!o.isChecked.peek())return l.current;let r={edits:e,script:{...a,actions:n}}
;return{...await g(`POST /v1/admin/flows/{name}/trial`,{path:{name:t},body:r,timeoutMs:lt}),sent:n}},t,JSON.stringify([ot.value,o.isChecked.value&&o.check.value?.input,s.value]))
,p=d.value
;l.current=p,C(()=>c.current?.scrollTo(0,c.current.scrollHeight),[p]),ie(()=>(r.value=p?.entries.findLast(({kind:e})=>e===`step`)?.name,()=>r.value=void 0),[p]);
let m=e=>{s.value=[...s.value.slice(0,p?.sent===s.value?p.played:void 0),e],document.activeElement?.closest(`.flow-composer`)||c.current?.focus()
}
,_=p?.entries.filter(({kind:e})=>e!==`step`)??[]
;return i(T,{children:[i(`div`,{class:`flow-log`,role:`log`,"aria-labelledby":`flow-trial-title`,tabIndex:0,ref:c,children:_.map((e,t)=>i(is,{entry:e,catalog:n,pause:e.after_ms-(_[t-1]?.after_ms??0)},t))}),p?.template_errors.map(e=>i(M,{kind:`warning`,children:R(`trial.templateFailed`,{error:e.replace(`flow.${t}.`,``)})},e)),u()?i(M,{kind:`warning`,children:R(`trial.invalid`)}):f.value?i(M,{kind:`error`,children:st(f.value.details)}):p&&i(ts,{trial:p,onAct:m})]})}
function is({entry:{kind:e,name:t,text:n},catalog:r,pause:a}){return e===`step`?null:i(T,{children:[a>0&&i(`p`,{class:`flow-event`,children:R(`trial.later`,{time:function(e){let[t,n]=e>=1728e5?[864e5,`d`]:e>=72e5?[36e5,`h`]:e>=12e4?[6e4,`m`]:[1e3,`s`]
;return ct({"x-kind":`duration`},`${Math.ceil(e/t)}${n}`)}(a)})}),e===`customer`||e===`message`||e===`note`?i(`p`,{class:`flow-bubble flow-${e}`,dir:`auto`,children:[e===`note`?i(`b`,{children:[R(`trial.note`),` `]}):i(`span`,{class:`unseen`,children:[t,`: `]}),n]}):i(`p`,{class:`flow-event`,children:R(`trial.${e}`,{name:e===`queued`?tn(r,`queue`,t):t,text:n})})]})}
var as=1e3
;function os({stored:e,values:t,errors:n,warnings:r}){let a=j()
,o=en(...ir)
,s=h(`diagram`)
,c=h(0)
,l=h(void 0)
,u=h([])
,[d,f,p]=[String(t.toml),t.steps,s.value===`text`]
,{data:_,problem:v}=function(e,t){return re(async()=>t&&g(`POST /v1/admin/flows/{name}/convert`,{path:{name:e},body:t}),JSON.stringify([e,t]))}(e.name,p?f&&t:d?{toml:d}:void 0)
,[y,b]=[f??_.value?.steps,f?_.value?.toml:d]
,x=A(u.value.at(-1)?.after,t)?u.value:[]
,S=x.at(-1)
,C=(n,r)=>{let i=O({toml:d},`steps`,A(n,_.value?.steps)?void 0:n)
,o=r?0:Date.now()
,s=S&&!r&&o-S.at<as
;u.value=s?x.with(-1,{...S,after:i,at:o}):[...x,{before:t,after:i,at:o}].slice(-50),a.put(e,i)
}
,ee=()=>{u.value=x.slice(0,-1),S&&a.put(e,S.before)
}
,w=i(`p`,{class:`soft flow-wide`,children:ut(`loading`)})
;return o?i(`div`,{class:`admin-flow`,children:[i(`div`,{class:`row wrap flow-tools`,children:[i(`div`,{class:`flow-views`,role:`group`,"aria-label":R(`view`),children:[`diagram`,`text`].map(e=>i(m,{small:!0,bare:!0,"aria-pressed":s.value===e,onClick:()=>s.value=e,children:R(`view.${e}`)},e))}),!p&&i(m,{small:!0,bare:!0,icon:ne,"aria-disabled":!S,onClick:ee,children:R(`undo`)}),i(`span`,{class:`grow`}),i(ss,{name:e.name,catalog:o})]}),i(E.Provider,{value:{section:`flow`,name:e.name,isNew:!0,errors:n,warnings:r},children:v.value?i(`div`,{class:`flow-wide`,children:i(M,{kind:`error`,children:v.value.status===422?R(`unreadable`):st(v.value.details)})}):p?b===void 0?w:i(co,{text:b,onChange:t=>a.put(e,{toml:t})}):y?i(so,{flow:{steps:y,catalog:o},selected:c,reached:l.value,onChange:C}):w}),i(ns,{name:e.name,catalog:o,reached:l})]}):w}
function ss({name:e,catalog:t}){let n=j()
,a=t(`service`)
,s=a.filter(({values:t})=>t.flow===e)
,c=s.length>0?R(`usedBy`,{services:s.map(({title:e})=>e).join(`, `)}):R(`unused`)
;return i(`div`,{class:s.length>0?void 0:`flow-unused`,children:i(o,{label:c,icon:s.length>0?l:r,worded:!0,form:!0,children:i(`div`,{class:`admin-rows flow-services`,children:[i(`p`,{class:`soft`,children:R(`usedBy.help`)}),a.map(t=>{let r=t.base?.flow===e?void 0:t.base?.flow
;return i(de,{checked:s.includes(t),onToggle:()=>n.put(t,O(t.values,`flow`,s.includes(t)?r:e)),children:t.title},t.name)})]})})})}
export{os as default};