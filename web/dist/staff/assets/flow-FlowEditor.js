import{Br as i,D as a,Dr as c,Ft as u,Gt as e,Jt as t,Lr as o,Mr as s,Ot as n,Qr as l,Tt as r,Ut as d,Vn as f,Wt as p,Xr as m,Yr as j,Zr as A,_r as _,an as G,at as q,ct as b,dn as x,ei as R,ft as ee,gn as C,jt as te,lt,mn as K,nn,ti as z,tn as L,un,vr as ae,vt as D,wt as oe,yn as O,yt as k}from"./shared.js";import{f as se,g,h,i as ce,l as le,r as ue}from"./Fields.js";import{G as de,Q,S as et,V as tt,Z as st,_ as rt,a as it,f as at,g as ot,nt,ot as N,ut}from"./words.js";import{i as ne,r as ct}from"./catalog.js";import{a as P,c as dt}from"./Link.js";import{t as F}from"./Notice.js";import{A as I,C as en,D as tn,E,O as re,S,T,_ as rn,a as an,b as on,c as B,d as sn,f as cn,g as ln,h as ie,k as dn,l as V,m as er,o as H,p as tr,r as U,s as W,t as nr,u as rr,v,w,y}from"./templates.js";import{t as ir}from"./Tile.js";import{a as ar,c as or,i as sr,l as cr,n as lr,o as ur,r as dr,s as ei,t as ti}from"./edit.js";import{t as J}from"./name.js";import{t as ni}from"./Fold.js";import{n as ri}from"./Prose.js";var ii={say:r,ask:e,queue:p,pass:x,close:n,bot:oe,set:un,wait:te,call:d,mail:t}
,ai=20
,oi=28
,si=7
,ci=22
,li=42
,ui=12
,Y=({label:e,onClick:t})=>O(`button`,{type:`button`,class:`flow-add`,"aria-label":e,title:e,onClick:t,children:O(L,{size:`small`})})
;function di(e){let{steps:t}=e.flow
,{boxes:n,arrows:r,width:i,height:a}=function(e){let t=li
,n=[`M120 0v${t-1}`]
,r=[...e,void 0].map((r,i)=>{let a=r?en(e,i):[]
,o=r&&!(`next`in r)&&v(r)!==`queue`
,s=a.find(({kind:e})=>e===`next`&&o)
,c=a.filter(e=>e!==s)
,l=r?1+Number(`if`in r)+Number(v(r)!==`pass`):1
,u={step:r,top:t,height:14+ai*l+oi*c.length,exits:c,down:s}
,d=s?li:ci
;return a.some(({to:e})=>e===i+1)&&n.push(`M120 ${t+u.height}v${d-1}`),t+=u.height+d,u})
,i=r.flatMap(e=>e.exits.flatMap(({from:t,to:n},i)=>{let[a,o]=[r[n],e.top+e.height-oi*(e.exits.length-i-.5)]
;return a&&n!==t+1?[[o,a.top+si+ai/2]]:[]}))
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
;return O(`div`,{class:`admin-diagram`,dir:`ltr`,style:{width:`${i}px`,height:`${a}px`,"--box":`240px`},children:[O(`svg`,{width:i,height:a,"aria-hidden":`true`,children:[O(`marker`,{id:`arrow`,viewBox:`0 0 8 8`,refX:`7`,refY:`4`,markerWidth:`7`,markerHeight:`7`,orient:`auto`,children:O(`path`,{d:`M1 1l6 3-6 3`})}),r.map(e=>O(`path`,{d:e,"marker-end":`url(#arrow)`},e))]}),O(Y,{label:I(`add.first`),onClick:()=>e.onAdd(S(t,-1))}),O(`ol`,{"aria-label":I(`diagram`),children:n.map((n,r)=>O(`li`,{class:n.step?T(t,r)?`after`:``:`flow-end`,style:{top:`${n.top}px`,height:`${n.height}px`},children:n.step?O(ea,{...e,...n,step:n.step,index:r}):I(`end`)},r))})]})}
function ea({flow:e,step:t,index:n,exits:r,down:i,selected:a,reached:o,unreachable:s,hasError:c,onSelect:l,onAdd:u}){let d=c(n)?C:ii[v(t)]
,[f,p]=[n+1,er(e,t)]
,m=`if`in t&&I(`if`,{condition:H(e).get(String(t.if))??String(t.if)})
;return O(z,{children:[O(`button`,{type:`button`,class:`flow-step`,"aria-current":n===a,onClick:()=>l(n),children:[O(`span`,{class:`row ${c(n)?`flow-error`:``}`,children:[O(d,{size:`small`}),O(`b`,{class:`grow cut`,children:`${f}. ${V(t)}`}),c(n)?O(`span`,{children:I(`hasError`)}):s.includes(n)?O(`span`,{class:`flow-unreachable`,children:I(`unreachable`)}):o===E(t)?O(`span`,{class:`flow-reached`,children:I(`reached`)}):T(e.steps,n)&&O(`span`,{class:`soft`,children:I(`afterChat`)})]}),m&&O(`span`,{class:`cut soft`,title:m,children:m}),O(`span`,{class:`cut`,dir:`auto`,title:p,children:p})]}),r.map(n=>O(`div`,{class:`flow-exit`,children:[O(`span`,{class:`grow cut`,children:W(t,n)}),` `,O(`span`,{class:`soft`,children:[`→ `,(t=>t<0?`?`:t===e.steps.length?I(`end`):t+1)(n.to)]}),n.kind!==`closed`&&O(Y,{label:I(`add.branch`,{number:f,branch:W(t,n)}),onClick:()=>u(n)})]},`${n.kind} ${n.result}`)),i&&O(Y,{label:I(`add.after`,{number:f}),onClick:()=>u(i)})]})}
var X=()=>tt(et(`flow`))
,Z=e=>B(`key.${e}`)??_(e)
;function ta({select:e,overrideText:t}){let{errors:n,warnings:r}=j(h)
;return e([...n,...r]).map(e=>O(`p`,{class:n.includes(e)?`error`:`warning`,children:[O(C,{size:`small`}),t??O(ri,{text:(e=>e.startsWith(`has no action`)?I(`noTarget`):lt(e).replace(/`(\w+)`/g,(e,t)=>`“${B(`key.${t}`)??t}”`))(e.message),lang:b(e.message)})]},e.message))}
function M({index:e,step:t,name:n,isGroup:r,children:i}){let a=l()
,o=t=>g(t,[String(e+1),n],!0)
,s=o(j(h).errors).length>0
,[c,u]=[{"aria-describedby":`${a}-notes`},B(`help.${n}`)]
;return O(`div`,{class:`admin-field wide`,...r&&{role:`group`,"aria-labelledby":`${a}-label`,...c},children:[r?O(`span`,{id:`${a}-label`,children:Z(n)}):O(`label`,{for:a,children:Z(n)}),O(`div`,{children:[i({id:a,...c,"aria-invalid":s||void 0}),O(`div`,{id:`${a}-notes`,class:`admin-notes`,children:[O(ta,{select:o,overrideText:t[n]===``?I(`required`):void 0}),u&&O(`p`,{children:u})]})]})]})}
var na={save:`customer.`,set:`system.`,keep:`system.`}
,ra=/^(customer|staff|system)\.|^(disposition|idle_(alert|close)_after)$/
,ia=(e,t)=>nt(e)?Object.fromEntries(Object.entries(e).map(([e,n])=>[t(e),n])):t(String(e))
;function aa(e){let{flow:t,index:n,step:r,name:i,onChange:a}=e
,[o,s]=[de(X(),[i]),[String(n+1),i]]
,[c=``,l,u]=[na[i],r[i],rr(t.steps)]
,d=e=>e.startsWith(c)&&f(e.slice(c.length))===e?e.slice(c.length):e
,f=e=>ra.test(e)&&(i!==`save`||e.includes(`.`))?e:c+e
,p=l===void 0?void 0:ie(c?ia(l,d):l,t.steps)
,m=e=>{let t=N(r,i,e===void 0?void 0:sn(c?ia(e,f):e,[...u]))
,n=v(r)
;a(v(t)===n?t:{...t,[n]:n===`set`?{}:``})
}
,j=e=>{let t=(t=``)=>`${String(t).trimEnd()} ${e}`.trimStart()
;m(nt(p)?Object.fromEntries(Object.entries(p).map(([e,n])=>[e,t(n)])):t(p))
}
,A=Z(i)
;return O(M,{...e,isGroup:!ce(o,s),children:e=>O(`div`,{class:`admin-rows flow-control`,children:[O(ue,{schema:o,path:s,value:p,base:void 0,label:A,required:i===v(r),input:e,onChange:m}),(o[`x-kind`]===`localized`||i===`mail`)&&O(`select`,{class:`field fit quiet`,"aria-label":I(`placeholder.label`,{label:A}),value:``,onChange:({currentTarget:e})=>j(e.value),children:[O(`option`,{value:``,children:I(`placeholder`)}),[...u.keys()].map(e=>O(`option`,{children:e},e))]})]})})}
var $=`?`
;function oa(e){let{flow:t,step:n,onChange:r}=e
,[a,o]=[H(t),String(n.if??``)]
,s=i(!1)
,c=s.value||o!==``&&!a.has(o)
,l=(e,t)=>{s.value=t,r(N(n,`if`,e||void 0))
}
;return O(M,{...e,name:`if`,children:e=>O(`div`,{class:`admin-rows`,children:[O(`select`,{...e,class:`field`,value:c?$:o,onChange:({currentTarget:{value:e}})=>l(e===$?o:e,e===$),children:[O(`option`,{value:``,children:I(`if.always`)}),[...a].map(([e,t])=>O(`option`,{value:e,children:I(`if`,{condition:t})},e)),O(`option`,{value:$,children:I(`if.custom`)})]}),c&&O(`input`,{class:`field`,"aria-label":I(`if.custom`),spellcheck:!1,value:o,onInput:({currentTarget:e})=>l(e.value,!0)})]})})}
var sa=20
,ca=40
,la=e=>e.length>ca?`${e.slice(0,ca)}…`:e
;function ua({flow:e,index:t,step:n,result:r,onChange:i}){let{steps:a}=e
,o=r===void 0?n.next:st(n.on,r)
,s=re(a,t)
,c=r===void 0?W(n,S(a,t)):cn(n,r)
,l=on(n)?`jump.askAgain`:t+1<a.length?`jump.below`:`end`
;return O(`label`,{class:`flow-jump`,children:[O(`span`,{dir:`auto`,children:c}),O(`select`,{class:`field`,value:String(o??``),onChange:({currentTarget:e})=>i(or(n,r,e.value||void 0)),children:[O(`option`,{value:``,children:I(r===void 0?l:`jump.none`)}),o!==void 0&&!s.includes(w(a,o))&&O(`option`,{children:String(o)}),s.map(t=>{let n=a[t]??{}
;return O(`option`,{value:E(n),children:[`${t+1}. ${V(n)}`,la(er(e,n))].filter(Boolean).join(`: `)},t)})]})]})}
function da(e){let{step:t}=e
,n=i(``)
,r=i([])
,a=new Set([...y(t),...tn(t),...r.value])
,o=()=>{r.value=[...r.value,n.value.trim()].filter(Boolean),n.value=``
}
;return O(M,{...e,name:`next`,isGroup:!0,children:()=>O(`div`,{class:`admin-rows`,children:[[...a].map(t=>O(ua,{...e,result:t},t)),O(ua,{...e}),v(t)===`bot`&&O(`div`,{class:`flow-custom`,children:[O(`label`,{class:`labelled grow`,children:[O(`span`,{class:`soft`,children:I(`jump.custom`)}),O(`input`,{class:`field`,value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&o()})]}),O(D,{icon:L,iconLabel:I(`jump.add`),onClick:o})]})]})})}
function eo(e){let{step:t,onChange:n}=e
,r=y(t).map(e=>({text:e,target:st(t.on,e)}))
,a=i(r)
,o=Q(ei(t,a.value),t)?a.value:r
,s=e=>{a.value=e,n(ei(t,e))
}
,c=o.at(-1)?.text===``||o.length>=sa?o:[...o,{text:``}]
;return O(M,{...e,name:`choices`,isGroup:!0,children:()=>O(`div`,{class:`admin-rows`,children:c.map((e,t)=>O(`div`,{class:`row`,children:[O(`input`,{class:`field`,dir:`auto`,"aria-label":I(`answer`,{number:t+1}),placeholder:I(`answer.new`),value:e.text,onInput:({currentTarget:n})=>s(o.toSpliced(t,1,{...e,text:n.value}))}),e.text&&O(se,{label:e.text,onRemove:()=>s(o.toSpliced(t,1))})]},t))})})}
var to=[`choices`,`expect`,`save`,`announce`,`add_tags`,`send`,`keep`,`subject`]
,no=[`step`,`if`,`on`,`next`]
;function ro({flow:e,index:t,onChange:n}){let{steps:r}=e
,a=r[t]??{}
,o=i(a).value
,[s,c]=[v(a),function(e){return[X().anyOf?.find(({title:t})=>t===v(e)),X()].flatMap(e=>e?.[`x-order`]??[]).filter(t=>!no.includes(t)&&(t in e||!(t===`within`&&tn(e).length===0||t===`expect`&&y(e).length>0)))}(a)]
,l={flow:e,index:t,step:a,onChange:e=>n(r.with(t,e))}
,u=c.filter(e=>e===s||to.includes(e)||e in o)
,d=e=>e===`choices`?O(eo,{...l},e):O(aa,{...l,name:e},e)
,f=({key:e=``})=>{let[n,r=``]=e.split(`.`)
;return n===String(t+1)&&![...c,`if`,`next`].includes(r)}
,p=e=>({disabled:!r[e]||[a,r[e]].some(e=>E(e)===`closed`),onClick:()=>n(r.toSpliced(t,1).toSpliced(e,0,a),e)})
;return O(z,{children:[O(`div`,{class:`row flow-head`,children:[O(`h2`,{id:`flow-step-title`,class:`grow`,tabIndex:-1,children:`${t+1}. ${V(a)}`}),O(D,{bare:!0,small:!0,icon:K,iconLabel:I(`moveUp`),...p(t-1)}),O(D,{bare:!0,small:!0,icon:K,class:`flow-down`,iconLabel:I(`moveDown`),...p(t+1)}),O(D,{bare:!0,small:!0,disabled:r.length===1,onClick:()=>n(ar(r,t),Math.max(0,t-1)),children:I(`remove`)})]}),O(`div`,{class:`admin-notes`,children:O(ta,{select:e=>e.filter(f)})}),O(`div`,{class:`admin-fields`,children:[u.map(d),O(oa,{...l,onChange:`if`in a?l.onChange:e=>n(sr(r.with(t,e),t))}),s!==`close`&&O(da,{...l}),O(ni,{title:I(`more`),reveal:!1,children:[c.filter(e=>!u.includes(e)).map(d),E(a)!==`closed`&&O(io,{flow:e,index:t,onChange:n})]})]})]})}
function io({flow:{steps:e},index:t,onChange:n}){let r=i(E(e[t]))
,a=n=>n!==``&&n!==`closed`&&[-1,t].includes(w(e,n))
,o=i=>{r.value=i,a(J(`flow`,i))&&n(ur(e,t,J(`flow`,i)))
}
,s=a(J(`flow`,r.value))?void 0:I(`nameTaken`)
;return O(k,{label:I(`key.step`),value:r.value,error:s,onInput:({currentTarget:e})=>o(e.value)})}
function ao({flow:e,selected:t,reached:n,onChange:r}){let{steps:a}=e
,{errors:o}=j(h)
,s=i(null)
,c=i(0)
,[l,u]=[Math.min(t.value,a.length-1),s.value]
;A(()=>{c.value!==0&&(document.querySelector(`.flow-step[aria-current=true]`)?.scrollIntoView({block:`nearest`}),document.getElementById(`flow-step-title`)?.focus())
},[c.value]);
let d=e=>{t.value=e,c.value+=1
}
,f=(e,t)=>{r(e,t!==void 0),t!==void 0&&d(t)
}
,p=u===`closed`||u!==null&&T(a,u.from)
,m=(e,t)=>{let n=e===`closed`?{...t,step:rn}:cr(a,t)
,r=e===`closed`?[...a,n]:dr(a,e,n,U(p))
,i=w(r,E(n))
;s.value=null;
let o=v(n)===`pass`?lr(r,i,U(p)):sr(r,i)
;f(ti(o,i,U(p)),i)
}
,_=e.catalog(`service`).map(({values:e})=>String(e.wake_step??``))
,G=dn(a,_)
;return O(z,{children:[O(`div`,{class:`flow-picture`,children:[G.length>0&&O(F,{kind:`warning`,children:I(`unreachable.about`,{count:G.length,numbers:G.map(e=>e+1).join(`, `)})}),O(di,{flow:e,selected:l,reached:n,unreachable:G,hasError:e=>g(o,[String(e+1)],!0).length>0,onSelect:d,onAdd:e=>s.value=e}),w(a,`closed`)<0&&O(D,{small:!0,bare:!0,icon:L,onClick:()=>s.value=`closed`,children:I(`add.afterChat`)})]}),O(`section`,{class:`flow-form`,"aria-labelledby":`flow-step-title`,children:O(ro,{flow:e,index:l,onChange:f},`${c.value} ${l}`)}),u&&O(ee,{title:I(`add`),onClose:()=>s.value=null,children:O(`div`,{class:`admin-choice-tiles`,children:ln.filter(e=>!p||![`bot`,`close`].includes(e)).map(t=>{let n=an(t,e)
,r=!n&&B(`needs.${t}`)||I(`action.${t}.detail`)
;return O(ir,{icon:ii[t],title:I(`action.${t}`),detail:r,onSelect:n&&(()=>m(u,n))},t)})})})]})}
function oo({text:e,onChange:t}){let{errors:n,warnings:r}=j(h)
,i=m(null)
,a=e.split(`
`)
,o=e=>{let t=a.slice(0,e-1).reduce((e,t)=>e+t.length+1,0)
;i.current?.focus({preventScroll:!0}),i.current?.setSelectionRange(t,t+(a[e-1]?.length??0)),i.current?.previousElementSibling?.children[e-1]?.scrollIntoView({block:`nearest`})
}
,s=[...n,...r]
,c=e=>e?n.includes(e)?`error`:`warning`:``
;return O(`div`,{class:`flow-wide`,children:[O(`div`,{class:`editor`,dir:`ltr`,children:[O(`div`,{class:`numbers`,"aria-hidden":`true`,children:a.map((e,t)=>O(`div`,{class:c(s.find(({line:e})=>e===t+1)),children:t+1},t))}),O(`textarea`,{ref:i,"aria-label":I(`text`),"aria-describedby":`flow-findings`,"aria-invalid":n.length>0||void 0,wrap:`off`,spellcheck:!1,autocapitalize:`off`,rows:a.length+1,value:e,onInput:({currentTarget:e})=>t(e.value)})]}),O(`div`,{id:`flow-findings`,class:`admin-notes`,children:s.map((e,t)=>O(`p`,{class:c(e),children:[e.line!==void 0&&O(`button`,{type:`button`,onClick:()=>o(e.line??1),children:I(`line`,{line:e.line})}),O(`span`,{lang:b(e.message),children:ae(lt(e.message))})]},t))})]})}
var so=e=>t=>{t.preventDefault();
let n=t.currentTarget
,r=[...new FormData(n)].map(([e,t])=>[e,String(t).trim()])
;e(Object.fromEntries(r.filter(([,e])=>e)),n)
}
;function co({catalog:e,onStart:t}){let n=e(`service`).map(({name:e,title:t})=>({value:e,label:t}))
,r=[...new Set([o.value.slice(0,2),...s])]
;return n.length===0?O(`p`,{class:`soft`,children:I(`needs.service`)}):O(`form`,{class:`admin-rows`,onSubmit:so(({service:e,unstaffed:n,signedIn:r,...i})=>t({service:e,unstaffed:!!n,begin:r?{...i,identity:`trial`}:i})),children:[O(`p`,{class:`soft`,children:I(`trial.help`)}),O(D,{type:`submit`,children:I(`trial.start`)}),O(`details`,{children:[O(`summary`,{children:I(`trial.circumstances`)}),O(`div`,{class:`admin-rows`,children:[n.length>1&&O(k,{name:`service`,label:I(`trial.service`),choices:n,emptyLabel:I(`trial.anyService`)}),O(k,{name:`at`,type:`datetime-local`,label:I(`trial.at`),defaultValue:function(){let e=new Date
;for(;e.getUTCDay()%6==0;)e.setUTCDate(e.getUTCDate()+1);
return`${e.toISOString().slice(0,10)}T12:00`}()}),O(k,{name:`customer`,label:I(`var.nick`),defaultValue:`Maria`}),O(k,{name:`contact.email`,label:I(`var.contact.email`)}),O(k,{name:`customer.language`,label:I(`trial.language`),choices:r.map(e=>({value:e,label:c(e)}))}),[`signedIn`,`unstaffed`].map(e=>O(`label`,{class:`admin-check`,children:[O(`input`,{type:`checkbox`,name:e}),I(`trial.${e}`)]},e))]})]})]})}
function lo({trial:{entries:e,possible:t,expected_values:n},onAct:r}){let i=t.includes(`say`)
,a=e.findLast(({kind:e,choices:t})=>t.length>0||e!==`message`)
,o=e=>so((t,n)=>{let i=e(t)
;i&&r(i),n.reset()
})
,s=[`solved`,`agent`,`failed`].map(e=>({value:e,label:cn({},e)}))
;return O(z,{children:[O(`div`,{class:`row wrap flow-answers`,children:i&&a?.choices.map(e=>O(D,{small:!0,onClick:()=>r({kind:`say`,text:e}),children:e},e))}),t.includes(`bot`)&&O(`form`,{class:`admin-rows`,onSubmit:o(({text:e,result:t})=>({kind:`bot`,text:e,result:t})),children:[O(k,{name:`text`,label:I(`trial.botText`),autocomplete:`off`}),O(k,{name:`result`,label:I(`trial.botResult`),choices:s,emptyLabel:I(`trial.botContinues`)}),O(D,{type:`submit`,small:!0,children:I(`trial.bot`)})]}),t.includes(`respond`)&&O(`form`,{class:`admin-rows`,onSubmit:o(e=>({kind:`respond`,values:e})),children:[n.map(e=>O(k,{name:e,label:tr(e),autocomplete:`off`},e)),O(D,{type:`submit`,small:!0,children:I(`trial.respond`)})]}),O(`form`,{class:`row flow-composer`,onSubmit:o(({text:e})=>e&&i?{kind:`say`,text:e}:void 0),children:[O(`input`,{name:`text`,class:`field`,dir:`auto`,autocomplete:`off`,maxLength:2e3,readOnly:!i,"aria-label":I(`trial.write`),placeholder:I(i?`trial.write`:`trial.closed`)}),O(D,{type:`submit`,icon:G,iconLabel:I(`trial.send`),"aria-disabled":!i})]}),O(`div`,{class:`row wrap`,children:[`accept`,`end`,`reject`,`wait`].filter(e=>t.includes(e)).map(e=>O(D,{small:!0,onClick:()=>r({kind:e}),children:I(`trial.${e}`)},e))})]})}
function uo(e){let t=i(null)
,n=i(0)
,r=m(null)
,a=e=>{t.value=e,n.value+=1,r.current?.focus()
}
;return O(`section`,{class:`flow-trial`,"aria-labelledby":`flow-trial-title`,children:[O(`div`,{class:`row flow-head`,children:[O(`h2`,{id:`flow-trial-title`,class:`grow`,tabIndex:-1,ref:r,children:I(`trial`)}),t.value&&O(D,{small:!0,bare:!0,onClick:()=>a(t.value),children:I(`trial.restart`)}),t.value&&O(D,{small:!0,bare:!0,onClick:()=>a(null),children:I(`trial.stop`)})]}),O(`div`,{hidden:t.value!==null,children:O(co,{catalog:e.catalog,onStart:a})}),t.value&&O(es,{...e,script:t.value},n.value)]})}
function es({name:e,catalog:t,reached:n,script:r}){let a=P()
,o=i([])
,s=m(null)
,c=m(null)
,l=()=>!!a.lastCheck.value?.outcome?.errors.length
,{data:u,problem:d}=q(async()=>{let[t,n]=[a.entries.peek().map(dt),o.peek()]
;if(l()||t.length>0&&!a.isChecked.peek())return c.current;let i={edits:t,script:{...r,actions:n}}
;return{...await f(`POST /v1/admin/flows/{name}/trial`,{path:{name:e},body:i,timeoutMs:ot}),sent:n}},e,JSON.stringify([rt.value,a.isChecked.value&&a.lastCheck.value?.input,o.value]))
,p=u.value
;c.current=p,A(()=>s.current?.scrollTo(0,s.current.scrollHeight),[p]),R(()=>(n.value=p?.entries.findLast(({kind:e})=>e===`step`)?.name,()=>n.value=void 0),[p]);
let j=e=>{o.value=[...o.value.slice(0,p?.sent===o.value?p.played:void 0),e],document.activeElement?.closest(`.flow-composer`)||s.current?.focus()
}
,_=p?.entries.filter(({kind:e})=>e!==`step`)??[]
;return O(z,{children:[O(`div`,{class:`flow-log`,role:`log`,"aria-labelledby":`flow-trial-title`,tabIndex:0,ref:s,children:_.map((e,n)=>O(ts,{entry:e,catalog:t,pause:e.after_ms-(_[n-1]?.after_ms??0)},n))}),p?.template_errors.map(t=>O(F,{kind:`warning`,children:I(`trial.templateFailed`,{error:t.replace(`flow.${e}.`,``)})},t)),l()?O(F,{kind:`warning`,children:I(`trial.invalid`)}):d.value?O(F,{kind:`error`,children:it(d.value.details)}):p&&O(lo,{trial:p,onAct:j})]})}
function ts({entry:{kind:e,name:t,text:n},catalog:r,pause:i}){return e===`step`?null:O(z,{children:[i>0&&O(`p`,{class:`flow-event`,children:I(`trial.later`,{time:function(e){let[t,n]=e>=1728e5?[864e5,`d`]:e>=72e5?[36e5,`h`]:e>=12e4?[6e4,`m`]:[1e3,`s`]
;return at({"x-kind":`duration`},`${Math.ceil(e/t)}${n}`)}(i)})}),e===`customer`||e===`message`||e===`note`?O(`p`,{class:`flow-bubble flow-${e}`,dir:`auto`,children:[e===`note`?O(`b`,{children:[I(`trial.note`),` `]}):O(`span`,{class:`unseen`,children:[t,`: `]}),n]}):O(`p`,{class:`flow-event`,children:I(`trial.${e}`,{name:e===`queued`?ct(r,`queue`,t):t,text:n})})]})}
var ns=1e3
;function rs({stored:e,values:t,errors:n,warnings:r}){let a=P()
,o=ne(...nr)
,s=i(`diagram`)
,c=i(0)
,l=i(void 0)
,u=i([])
,[d,p,m]=[String(t.toml),t.steps,s.value===`text`]
,{data:j,problem:A}=function(e,t){return q(async()=>t&&f(`POST /v1/admin/flows/{name}/convert`,{path:{name:e},body:t}),JSON.stringify([e,t]))}(e.name,m?p&&t:d?{toml:d}:void 0)
,[_,G]=[p??j.value?.steps,p?j.value?.toml:d]
,b=Q(u.value.at(-1)?.after,t)?u.value:[]
,x=b.at(-1)
,R=(n,r)=>{let i=N({toml:d},`steps`,Q(n,j.value?.steps)?void 0:n)
,o=r?0:Date.now()
,s=x&&!r&&o-x.at<ns
;u.value=s?b.with(-1,{...x,after:i,at:o}):[...b,{before:t,after:i,at:o}].slice(-50),a.put(e,i)
}
,ee=()=>{u.value=b.slice(0,-1),x&&a.put(e,x.before)
}
,C=O(`p`,{class:`soft flow-wide`,children:ut(`loading`)})
;return o?O(`div`,{class:`admin-flow`,children:[O(`div`,{class:`row wrap flow-tools`,children:[O(`div`,{class:`flow-views`,role:`group`,"aria-label":I(`view`),children:[`diagram`,`text`].map(e=>O(D,{small:!0,bare:!0,"aria-pressed":s.value===e,onClick:()=>s.value=e,children:I(`view.${e}`)},e))}),!m&&O(D,{small:!0,bare:!0,icon:nn,"aria-disabled":!x,onClick:ee,children:I(`undo`)}),O(`span`,{class:`grow`}),O(is,{name:e.name,catalog:o})]}),O(h.Provider,{value:{section:`flow`,name:e.name,isNew:!0,errors:n,warnings:r},children:A.value?O(`div`,{class:`flow-wide`,children:O(F,{kind:`error`,children:A.value.status===422?I(`unreadable`):it(A.value.details)})}):m?G===void 0?C:O(oo,{text:G,onChange:t=>a.put(e,{toml:t})}):_?O(ao,{flow:{steps:_,catalog:o},selected:c,reached:l.value,onChange:R}):C}),O(uo,{name:e.name,catalog:o,reached:l})]}):C}
function is({name:e,catalog:t}){let n=P()
,r=t(`service`)
,i=r.filter(({values:t})=>t.flow===e)
,o=i.length>0?I(`usedBy`,{services:i.map(({title:e})=>e).join(`, `)}):I(`unused`)
;return O(`div`,{class:i.length>0?void 0:`flow-unused`,children:O(a,{label:o,icon:i.length>0?u:C,showsLabel:!0,form:!0,children:O(`div`,{class:`admin-rows flow-services`,children:[O(`p`,{class:`soft`,children:I(`usedBy.help`)}),r.map(t=>{let r=t.base?.flow===e?void 0:t.base?.flow
;return O(le,{checked:i.includes(t),onToggle:()=>n.put(t,N(t.values,`flow`,i.includes(t)?r:e)),children:t.title},t.name)})]})})})}
export{rs as default};