import{Cn as e,Dr as t,En as n,Et as r,F as i,Ft as a,Hr as o,Ht as s,Lr as c,Mt as l,Or as u,Qt as d,Rt as f,Tt as p,Xr as m,Xt as h,Zn as g,Zt as _,_n as v,_t as y,ai as b,ci as x,cn as S,di as C,fn as ee,gt as w,jt as te,ln as ne,oi as T,pt as re,qr as ie,si as E,tn as ae,ui as oe,vn as se,xn as ce,yt as le}from"./shared.js";import{f as ue,g as D,h as O,i as de,l as et,r as tt}from"./Fields.js";import{G as nt,V as rt,Z as k,_ as it,a as A,f as at,g as ot,ot as j,rt as M,tt as st,ut as ct,x as lt}from"./words.js";import{i as ut,r as dt}from"./catalog.js";import{a as N,c as en}from"./Link.js";import{t as P}from"./Notice.js";import{C as tn,D as F,E as I,O as nn,S as rn,T as L,_ as an,a as on,b as sn,c as R,d as cn,f as ln,g as un,h as z,k as B,l as V,m as dn,o as er,p as tr,r as H,s as U,t as nr,u as rr,v as W,w as G,y as K}from"./templates.js";import{t as ir}from"./Tile.js";import{a as ar,c as q,i as or,l as sr,n as cr,o as lr,r as ur,s as dr,t as ei}from"./edit.js";import{t as J}from"./name.js";import{t as ti}from"./Fold.js";import{n as ni}from"./Prose.js";var ri={say:l,ask:d,queue:_,pass:se,close:a,bot:te,set:v,wait:f,call:h,mail:ae}
,ii=20
,ai=28
,oi=7
,si=22
,ci=42
,li=12
;function ui(e){let t=[]
,n=[]
,r=e.map(([e,t],n)=>({index:n,low:Math.min(e,t),high:Math.max(e,t)}))
;for(let{index:e,low:i,high:a}
of r.sort((e,t)=>e.high-e.low-(t.high-t.low))){let r=t.findIndex(e=>e.every(([e,t])=>t<i||e>a))
,o=r<0?t.length:r
;t[o]=[...t[o]??[],[i,a]],n[e]=o
}return n}
function di(e){let t=ci
,n=[`M120 0v${t-1}`]
,r=[...e,void 0].map((r,i)=>{let a=r?tn(e,i):[]
,o=r&&!(`next`in r)&&W(r)!==`queue`
,s=a.find(({kind:e})=>e===`next`&&o)
,c=a.filter(e=>e!==s)
,l=r?1+Number(`if`in r)+Number(W(r)!==`pass`):1
,u={step:r,top:t,height:14+ii*l+ai*c.length,exits:c,down:s}
,d=s?ci:si
;return a.some(({to:e})=>e===i+1)&&n.push(`M120 ${t+u.height}v${d-1}`),t+=u.height+d,u})
,i=r.flatMap(e=>e.exits.flatMap(({from:t,to:n},i)=>{let[a,o]=[r[n],e.top+e.height-ai*(e.exits.length-i-.5)]
;return a&&n!==t+1?[[o,a.top+oi+ii/2]]:[]}))
,a=ui(i)
,o=e=>258+li*e
,s=i.map(([e,t],n)=>`M240 ${e}H${o(a[n]??0)}V${t}H242`)
;return{boxes:r,arrows:[...n,...s],width:o(Math.max(2,...a))+4,height:t-si+1}}
var Y=({label:e,onClick:t})=>n(`button`,{type:`button`,class:`flow-add`,"aria-label":e,title:e,onClick:t,children:n(S,{size:`small`})})
;function ea(e){let{steps:t}=e.flow
,{boxes:r,arrows:i,width:a,height:o}=di(t)
;return n(`div`,{class:`admin-diagram`,dir:`ltr`,style:{width:`${a}px`,height:`${o}px`,"--box":`240px`},children:[n(`svg`,{width:a,height:o,"aria-hidden":`true`,children:[n(`marker`,{id:`arrow`,viewBox:`0 0 8 8`,refX:`7`,refY:`4`,markerWidth:`7`,markerHeight:`7`,orient:`auto`,children:n(`path`,{d:`M1 1l6 3-6 3`})}),i.map(e=>n(`path`,{d:e,"marker-end":`url(#arrow)`},e))]}),n(Y,{label:B(`add.first`),onClick:()=>e.onAdd(rn(t,-1))}),n(`ol`,{"aria-label":B(`diagram`),children:r.map((r,i)=>n(`li`,{class:r.step?L(t,i)?`after`:``:`flow-end`,style:{top:`${r.top}px`,height:`${r.height}px`},children:r.step?n(ta,{...e,...r,step:r.step,index:i}):B(`end`)},i))})]})}
function ta({flow:t,step:r,index:i,exits:a,down:o,selected:s,reached:c,hasError:l,onSelect:u,onAdd:d}){let f=l(i)?e:ri[W(r)]
,[p,m]=[i+1,z(t,r)]
,h=`if`in r&&B(`if`,{condition:er(t).get(String(r.if))??String(r.if)})
,g=e=>e<0?`?`:e===t.steps.length?B(`end`):e+1
;return n(C,{children:[n(`button`,{type:`button`,class:`flow-step`,"aria-current":i===s,onClick:()=>u(i),children:[n(`span`,{class:`row ${l(i)?`flow-error`:``}`,children:[n(f,{size:`small`}),n(`b`,{class:`grow cut`,children:`${p}. ${V(r)}`}),l(i)?n(`span`,{children:B(`hasError`)}):c===I(r)?n(`span`,{class:`flow-reached`,children:B(`reached`)}):L(t.steps,i)&&n(`span`,{class:`soft`,children:B(`afterChat`)})]}),h&&n(`span`,{class:`cut soft`,title:h,children:h}),n(`span`,{class:`cut`,dir:`auto`,title:m,children:m})]}),a.map(e=>n(`div`,{class:`flow-exit`,children:[n(`span`,{class:`grow cut`,children:U(r,e)}),` `,n(`span`,{class:`soft`,children:[`→ `,g(e.to)]}),e.kind!==`closed`&&n(Y,{label:B(`add.branch`,{number:p,branch:U(r,e)}),onClick:()=>d(e)})]},`${e.kind} ${e.result}`)),o&&n(Y,{label:B(`add.after`,{number:p}),onClick:()=>d(o)})]})}
var X=()=>rt(lt(`flow`))
,Z=e=>R(`key.${e}`)??t(e)
;function na({select:t,instead:r}){let{errors:i,warnings:a}=b(O)
,o=e=>e.startsWith(`has no action`)?B(`noTarget`):y(e).replace(/`(\w+)`/g,(e,t)=>`“${R(`key.${t}`)??t}”`)
;return t([...i,...a]).map(t=>n(`p`,{class:i.includes(t)?`error`:`warning`,children:[n(e,{size:`small`}),r??n(ni,{text:o(t.message),lang:w(t.message)})]},t.message))}
function Q({index:e,step:t,name:r,isGroup:i,children:a}){let o=x()
,s=t=>D(t,[String(e+1),r],!0)
,c=s(b(O).errors).length>0
,[l,u]=[{"aria-describedby":`${o}-notes`},R(`help.${r}`)]
;return n(`div`,{class:`admin-field wide`,...i&&{role:`group`,"aria-labelledby":`${o}-label`,...l},children:[i?n(`span`,{id:`${o}-label`,children:Z(r)}):n(`label`,{for:o,children:Z(r)}),n(`div`,{children:[a({id:o,...l,"aria-invalid":c||void 0}),n(`div`,{id:`${o}-notes`,class:`admin-notes`,children:[n(na,{select:s,instead:t[r]===``?B(`required`):void 0}),u&&n(`p`,{children:u})]})]})]})}
var ra={save:`customer.`,set:`system.`,keep:`system.`}
,ia=/^(customer|staff|system)\.|^(disposition|idle_(alert|close)_after)$/
,aa=(e,t)=>st(e)?Object.fromEntries(Object.entries(e).map(([e,n])=>[t(e),n])):t(String(e))
;function oa(e){let{flow:t,index:r,step:i,name:a,onChange:o}=e
,[s,c]=[nt(X(),[a]),[String(r+1),a]]
,[l=``,u,d]=[ra[a],i[a],rr(t.steps)]
,f=e=>e.startsWith(l)&&p(e.slice(l.length))===e?e.slice(l.length):e
,p=e=>ia.test(e)&&(a!==`save`||e.includes(`.`))?e:l+e
,m=u===void 0?void 0:cn(l?aa(u,f):u,t.steps)
,h=e=>{let t=j(i,a,e===void 0?void 0:ln(l?aa(e,p):e,[...d]))
,n=W(i)
;o(W(t)===n?t:{...t,[n]:n===`set`?{}:``})
}
,g=e=>{let t=(t=``)=>`${String(t).trimEnd()} ${e}`.trimStart()
;h(st(m)?Object.fromEntries(Object.entries(m).map(([e,n])=>[e,t(n)])):t(m))
}
,_=Z(a)
;return n(Q,{...e,isGroup:!de(s,c),children:e=>n(`div`,{class:`admin-rows flow-control`,children:[n(tt,{schema:s,path:c,value:m,base:void 0,label:_,required:a===W(i),input:e,onChange:h}),(s[`x-kind`]===`localized`||a===`mail`)&&n(`select`,{class:`field fit quiet`,"aria-label":B(`placeholder.label`,{label:_}),value:``,onChange:({currentTarget:e})=>g(e.value),children:[n(`option`,{value:``,children:B(`placeholder`)}),[...d.keys()].map(e=>n(`option`,{children:e},e))]})]})})}
var $=`?`
;function sa(e){let{flow:t,step:r,onChange:i}=e
,[a,o]=[er(t),String(r.if??``)]
,s=m(!1)
,c=s.value||o!==``&&!a.has(o)
,l=(e,t)=>{s.value=t,i(j(r,`if`,e||void 0))
}
;return n(Q,{...e,name:`if`,children:e=>n(`div`,{class:`admin-rows`,children:[n(`select`,{...e,class:`field`,value:c?$:o,onChange:({currentTarget:{value:e}})=>l(e===$?o:e,e===$),children:[n(`option`,{value:``,children:B(`if.always`)}),[...a].map(([e,t])=>n(`option`,{value:e,children:B(`if`,{condition:t})},e)),n(`option`,{value:$,children:B(`if.custom`)})]}),c&&n(`input`,{class:`field`,"aria-label":B(`if.custom`),spellcheck:!1,value:o,onInput:({currentTarget:e})=>l(e.value,!0)})]})})}
var ca=20
,la=40
,ua=e=>e.length>la?`${e.slice(0,la)}…`:e
;function da({flow:e,index:t,step:r,result:i,onChange:a}){let{steps:o}=e
,s=i===void 0?r.next:k(r.on,i)
,c=nn(o,t)
,l=i===void 0?U(r,rn(o,t)):tr(r,i)
,u=sn(r)?`jump.askAgain`:t+1<o.length?`jump.below`:`end`
;return n(`label`,{class:`flow-jump`,children:[n(`span`,{dir:`auto`,children:l}),n(`select`,{class:`field`,value:String(s??``),onChange:({currentTarget:e})=>a(sr(r,i,e.value||void 0)),children:[n(`option`,{value:``,children:B(i===void 0?u:`jump.none`)}),s!==void 0&&!c.includes(G(o,s))&&n(`option`,{children:String(s)}),c.map(t=>{let r=o[t]??{}
;return n(`option`,{value:I(r),children:[`${t+1}. ${V(r)}`,ua(z(e,r))].filter(Boolean).join(`: `)},t)})]})]})}
function eo(e){let{step:t}=e
,r=m(``)
,i=m([])
,a=new Set([...K(t),...F(t),...i.value])
,o=()=>{i.value=[...i.value,r.value.trim()].filter(Boolean),r.value=``
}
;return n(Q,{...e,name:`next`,isGroup:!0,children:()=>n(`div`,{class:`admin-rows`,children:[[...a].map(t=>n(da,{...e,result:t},t)),n(da,{...e}),W(t)===`bot`&&n(`div`,{class:`flow-custom`,children:[n(`label`,{class:`labelled grow`,children:[n(`span`,{class:`soft`,children:B(`jump.custom`)}),n(`input`,{class:`field`,value:r.value,onInput:({currentTarget:e})=>r.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&o()})]}),n(p,{icon:S,iconLabel:B(`jump.add`),onClick:o})]})]})})}
function to(e){let{step:t,onChange:r}=e
,i=K(t).map(e=>({text:e,target:k(t.on,e)}))
,a=m(i)
,o=M(q(t,a.value),t)?a.value:i
,s=e=>{a.value=e,r(q(t,e))
}
,c=o.at(-1)?.text===``||o.length>=ca?o:[...o,{text:``}]
;return n(Q,{...e,name:`choices`,isGroup:!0,children:()=>n(`div`,{class:`admin-rows`,children:c.map((e,t)=>n(`div`,{class:`row`,children:[n(`input`,{class:`field`,dir:`auto`,"aria-label":B(`answer`,{number:t+1}),placeholder:B(`answer.new`),value:e.text,onInput:({currentTarget:n})=>s(o.toSpliced(t,1,{...e,text:n.value}))}),e.text&&n(ue,{label:e.text,onRemove:()=>s(o.toSpliced(t,1))})]},t))})})}
var no=[`choices`,`expect`,`save`,`announce`,`add_tags`,`send`,`keep`,`subject`]
,ro=[`step`,`if`,`on`,`next`]
;function io(e){let t=X().anyOf?.find(({title:t})=>t===W(e))
,n=t=>t===`within`&&F(e).length===0||t===`expect`&&K(e).length>0
;return[t,X()].flatMap(e=>e?.[`x-order`]??[]).filter(t=>!ro.includes(t)&&(t in e||!n(t)))}
function ao({flow:e,index:t,onChange:r}){let{steps:i}=e
,a=i[t]??{}
,o=m(a).value
,[s,c]=[W(a),io(a)]
,l={flow:e,index:t,step:a,onChange:e=>r(i.with(t,e))}
,u=c.filter(e=>e===s||no.includes(e)||e in o)
,d=e=>e===`choices`?n(to,{...l},e):n(oa,{...l,name:e},e)
,f=({key:e=``})=>{let[n,r=``]=e.split(`.`)
;return n===String(t+1)&&![...c,`if`,`next`].includes(r)}
,h=e=>({disabled:!i[e]||[a,i[e]].some(e=>I(e)===`closed`),onClick:()=>r(i.toSpliced(t,1).toSpliced(e,0,a),e)})
;return n(C,{children:[n(`div`,{class:`row flow-head`,children:[n(`h2`,{id:`flow-step-title`,class:`grow`,tabIndex:-1,children:`${t+1}. ${V(a)}`}),n(p,{bare:!0,small:!0,icon:ce,iconLabel:B(`moveUp`),...h(t-1)}),n(p,{bare:!0,small:!0,icon:ce,class:`flow-down`,iconLabel:B(`moveDown`),...h(t+1)}),n(p,{bare:!0,small:!0,disabled:i.length===1,onClick:()=>r(ar(i,t),Math.max(0,t-1)),children:B(`remove`)})]}),n(`div`,{class:`admin-notes`,children:n(na,{select:e=>e.filter(f)})}),n(`div`,{class:`admin-fields`,children:[u.map(d),n(sa,{...l,onChange:`if`in a?l.onChange:e=>r(dr(i.with(t,e),t))}),s!==`close`&&n(eo,{...l}),n(ti,{title:B(`more`),reveal:!1,children:[c.filter(e=>!u.includes(e)).map(d),I(a)!==`closed`&&n(oo,{flow:e,index:t,onChange:r})]})]})]})}
function oo({flow:{steps:e},index:t,onChange:i}){let a=m(I(e[t]))
,o=n=>n!==``&&n!==`closed`&&[-1,t].includes(G(e,n))
,s=n=>{a.value=n,o(J(`flow`,n))&&i(lr(e,t,J(`flow`,n)))
}
,c=o(J(`flow`,a.value))?void 0:B(`nameTaken`)
;return n(r,{label:B(`key.step`),value:a.value,error:c,onInput:({currentTarget:e})=>s(e.value)})}
function so({flow:e,selected:t,reached:r,onChange:i}){let{steps:a}=e
,{errors:o}=b(O)
,s=m(null)
,c=m(0)
,[l,u]=[Math.min(t.value,a.length-1),s.value]
;E(()=>{c.value!==0&&(document.querySelector(`.flow-step[aria-current=true]`)?.scrollIntoView({block:`nearest`}),document.getElementById(`flow-step-title`)?.focus())
},[c.value]);
let d=e=>{t.value=e,c.value+=1
}
,f=(e,t)=>{i(e,t!==void 0),t!==void 0&&d(t)
}
,h=u===`closed`||u!==null&&L(a,u.from)
,g=(e,t)=>{let n=e===`closed`?{...t,step:an}:or(a,t)
,r=e===`closed`?[...a,n]:ur(a,e,n,H(h))
,i=G(r,I(n))
;s.value=null;
let o=W(n)===`pass`?cr(r,i,H(h)):dr(r,i)
;f(ei(o,i,H(h)),i)
}
;return n(C,{children:[n(`div`,{class:`flow-picture`,children:[n(ea,{flow:e,selected:l,reached:r,hasError:e=>D(o,[String(e+1)],!0).length>0,onSelect:d,onAdd:e=>s.value=e}),G(a,`closed`)<0&&n(p,{small:!0,bare:!0,icon:S,onClick:()=>s.value=`closed`,children:B(`add.afterChat`)})]}),n(`section`,{class:`flow-form`,"aria-labelledby":`flow-step-title`,children:n(ao,{flow:e,index:l,onChange:f},`${c.value} ${l}`)}),u&&n(le,{title:B(`add`),onClose:()=>s.value=null,children:n(`div`,{class:`admin-choice-tiles`,children:un.filter(e=>!h||![`bot`,`close`].includes(e)).map(t=>{let r=on(t,e)
,i=!r&&R(`needs.${t}`)||B(`action.${t}.detail`)
;return n(ir,{icon:ri[t],title:B(`action.${t}`),detail:i,onSelect:r&&(()=>g(u,r))},t)})})})]})}
function co({text:e,onChange:t}){let{errors:r,warnings:i}=b(O)
,a=T(null)
,o=e.split(`
`)
,s=e=>{let t=o.slice(0,e-1).reduce((e,t)=>e+t.length+1,0)
;a.current?.focus({preventScroll:!0}),a.current?.setSelectionRange(t,t+(o[e-1]?.length??0)),a.current?.previousElementSibling?.children[e-1]?.scrollIntoView({block:`nearest`})
}
,c=[...r,...i]
,l=e=>e?r.includes(e)?`error`:`warning`:``
;return n(`div`,{class:`flow-wide`,children:[n(`div`,{class:`editor`,dir:`ltr`,children:[n(`div`,{class:`numbers`,"aria-hidden":`true`,children:o.map((e,t)=>n(`div`,{class:l(c.find(({line:e})=>e===t+1)),children:t+1},t))}),n(`textarea`,{ref:a,"aria-label":B(`text`),"aria-describedby":`flow-findings`,"aria-invalid":r.length>0||void 0,wrap:`off`,spellcheck:!1,autocapitalize:`off`,rows:o.length+1,value:e,onInput:({currentTarget:e})=>t(e.value)})]}),n(`div`,{id:`flow-findings`,class:`admin-notes`,children:c.map((e,t)=>n(`p`,{class:l(e),children:[e.line!==void 0&&n(`button`,{type:`button`,onClick:()=>s(e.line??1),children:B(`line`,{line:e.line})}),n(`span`,{lang:w(e.message),children:u(y(e.message))})]},t))})]})}
var lo=e=>t=>{t.preventDefault();
let n=t.currentTarget
,r=[...new FormData(n)].map(([e,t])=>[e,String(t).trim()])
;e(Object.fromEntries(r.filter(([,e])=>e)),n)
}
;function uo(){let e=new Date
;for(;e.getUTCDay()%6==0;)e.setUTCDate(e.getUTCDate()+1);
return`${e.toISOString().slice(0,10)}T12:00`}
function es({catalog:e,onStart:t}){let i=e(`service`).map(({name:e,title:t})=>({value:e,label:t}))
,a=[...new Set([ie.value.slice(0,2),...o])]
;return i.length===0?n(`p`,{class:`soft`,children:B(`needs.service`)}):n(`form`,{class:`admin-rows`,onSubmit:lo(({service:e,unstaffed:n,signedIn:r,...i})=>t({service:e,unstaffed:!!n,begin:r?{...i,identity:`trial`}:i})),children:[n(`p`,{class:`soft`,children:B(`trial.help`)}),n(p,{type:`submit`,children:B(`trial.start`)}),n(`details`,{children:[n(`summary`,{children:B(`trial.circumstances`)}),n(`div`,{class:`admin-rows`,children:[i.length>1&&n(r,{name:`service`,label:B(`trial.service`),choices:i,emptyLabel:B(`trial.anyService`)}),n(r,{name:`at`,type:`datetime-local`,label:B(`trial.at`),defaultValue:uo()}),n(r,{name:`customer`,label:B(`var.nick`),defaultValue:`Maria`}),n(r,{name:`contact.email`,label:B(`var.contact.email`)}),n(r,{name:`customer.language`,label:B(`trial.language`),choices:a.map(e=>({value:e,label:c(e)}))}),[`signedIn`,`unstaffed`].map(e=>n(`label`,{class:`admin-check`,children:[n(`input`,{type:`checkbox`,name:e}),B(`trial.${e}`)]},e))]})]})]})}
function ts({trial:{entries:e,possible:t,expected_values:i},onAct:a}){let o=t.includes(`say`)
,s=e.findLast(({kind:e,choices:t})=>t.length>0||e!==`message`)
,c=e=>lo((t,n)=>{let r=e(t)
;r&&a(r),n.reset()
})
,l=[`solved`,`agent`,`failed`].map(e=>({value:e,label:tr({},e)}))
;return n(C,{children:[n(`div`,{class:`row wrap flow-answers`,children:o&&s?.choices.map(e=>n(p,{small:!0,onClick:()=>a({kind:`say`,text:e}),children:e},e))}),t.includes(`bot`)&&n(`form`,{class:`admin-rows`,onSubmit:c(({text:e,result:t})=>({kind:`bot`,text:e,result:t})),children:[n(r,{name:`text`,label:B(`trial.botText`),autocomplete:`off`}),n(r,{name:`result`,label:B(`trial.botResult`),choices:l,emptyLabel:B(`trial.botContinues`)}),n(p,{type:`submit`,small:!0,children:B(`trial.bot`)})]}),t.includes(`respond`)&&n(`form`,{class:`admin-rows`,onSubmit:c(e=>({kind:`respond`,values:e})),children:[i.map(e=>n(r,{name:e,label:dn(e),autocomplete:`off`},e)),n(p,{type:`submit`,small:!0,children:B(`trial.respond`)})]}),n(`form`,{class:`row flow-composer`,onSubmit:c(({text:e})=>e&&o?{kind:`say`,text:e}:void 0),children:[n(`input`,{name:`text`,class:`field`,dir:`auto`,autocomplete:`off`,maxLength:2e3,readOnly:!o,"aria-label":B(`trial.write`),placeholder:B(o?`trial.write`:`trial.closed`)}),n(p,{type:`submit`,icon:ee,iconLabel:B(`trial.send`),"aria-disabled":!o})]}),n(`div`,{class:`row wrap`,children:[`accept`,`end`,`reject`,`wait`].filter(e=>t.includes(e)).map(e=>n(p,{small:!0,onClick:()=>a({kind:e}),children:B(`trial.${e}`)},e))})]})}
function ns(e){let t=m(null)
,r=m(0)
,i=T(null)
,a=e=>{t.value=e,r.value+=1,i.current?.focus()
}
;return n(`section`,{class:`flow-trial`,"aria-labelledby":`flow-trial-title`,children:[n(`div`,{class:`row flow-head`,children:[n(`h2`,{id:`flow-trial-title`,class:`grow`,tabIndex:-1,ref:i,children:B(`trial`)}),t.value&&n(p,{small:!0,bare:!0,onClick:()=>a(t.value),children:B(`trial.restart`)}),t.value&&n(p,{small:!0,bare:!0,onClick:()=>a(null),children:B(`trial.stop`)})]}),n(`div`,{hidden:t.value!==null,children:n(es,{catalog:e.catalog,onStart:a})}),t.value&&n(rs,{...e,script:t.value},r.value)]})}
function rs({name:e,catalog:t,reached:r,script:i}){let a=N()
,o=m([])
,s=T(null)
,c=T(null)
,l=()=>!!a.check.value?.outcome?.errors.length
,{data:u,problem:d}=re(async()=>{let[t,n]=[a.entries.peek().map(en),o.peek()]
;if(l()||t.length>0&&!a.isChecked.peek())return c.current;let r={edits:t,script:{...i,actions:n}}
;return{...await g(`POST /v1/admin/flows/{name}/trial`,{path:{name:e},body:r,timeoutMs:ot}),sent:n}},e,JSON.stringify([it.value,a.isChecked.value&&a.check.value?.input,o.value]))
,f=u.value
;c.current=f,E(()=>s.current?.scrollTo(0,s.current.scrollHeight),[f]),oe(()=>(r.value=f?.entries.findLast(({kind:e})=>e===`step`)?.name,()=>r.value=void 0),[f]);
let p=e=>{o.value=[...o.value.slice(0,f?.sent===o.value?f.played:void 0),e],document.activeElement?.closest(`.flow-composer`)||s.current?.focus()
}
,h=f?.entries.filter(({kind:e})=>e!==`step`)??[]
;return n(C,{children:[n(`div`,{class:`flow-log`,role:`log`,"aria-labelledby":`flow-trial-title`,tabIndex:0,ref:s,children:h.map((e,r)=>n(is,{entry:e,catalog:t,pause:e.after_ms-(h[r-1]?.after_ms??0)},r))}),f?.template_errors.map(t=>n(P,{kind:`warning`,children:B(`trial.templateFailed`,{error:t.replace(`flow.${e}.`,``)})},t)),l()?n(P,{kind:`warning`,children:B(`trial.invalid`)}):d.value?n(P,{kind:`error`,children:A(d.value.details)}):f&&n(ts,{trial:f,onAct:p})]})}
function is({entry:{kind:e,name:t,text:r},catalog:i,pause:a}){return e===`step`?null:n(C,{children:[a>0&&n(`p`,{class:`flow-event`,children:B(`trial.later`,{time:function(e){let[t,n]=e>=1728e5?[864e5,`d`]:e>=72e5?[36e5,`h`]:e>=12e4?[6e4,`m`]:[1e3,`s`]
;return at({"x-kind":`duration`},`${Math.ceil(e/t)}${n}`)}(a)})}),e===`customer`||e===`message`||e===`note`?n(`p`,{class:`flow-bubble flow-${e}`,dir:`auto`,children:[e===`note`?n(`b`,{children:[B(`trial.note`),` `]}):n(`span`,{class:`unseen`,children:[t,`: `]}),r]}):n(`p`,{class:`flow-event`,children:B(`trial.${e}`,{name:e===`queued`?dt(i,`queue`,t):t,text:r})})]})}
var as=1e3
;function os({stored:e,values:t,errors:r,warnings:i}){let a=N()
,o=ut(...nr)
,s=m(`diagram`)
,c=m(0)
,l=m(void 0)
,u=m([])
,[d,f,h]=[String(t.toml),t.steps,s.value===`text`]
,{data:_,problem:v}=function(e,t){return re(async()=>t&&g(`POST /v1/admin/flows/{name}/convert`,{path:{name:e},body:t}),JSON.stringify([e,t]))}(e.name,h?f&&t:d?{toml:d}:void 0)
,[y,b]=[f??_.value?.steps,f?_.value?.toml:d]
,x=M(u.value.at(-1)?.after,t)?u.value:[]
,S=x.at(-1)
,C=(n,r)=>{let i=j({toml:d},`steps`,M(n,_.value?.steps)?void 0:n)
,o=r?0:Date.now()
,s=S&&!r&&o-S.at<as
;u.value=s?x.with(-1,{...S,after:i,at:o}):[...x,{before:t,after:i,at:o}].slice(-50),a.put(e,i)
}
,ee=()=>{u.value=x.slice(0,-1),S&&a.put(e,S.before)
}
,w=n(`p`,{class:`soft flow-wide`,children:ct(`loading`)})
;return o?n(`div`,{class:`admin-flow`,children:[n(`div`,{class:`row wrap flow-tools`,children:[n(`div`,{class:`flow-views`,role:`group`,"aria-label":B(`view`),children:[`diagram`,`text`].map(e=>n(p,{small:!0,bare:!0,"aria-pressed":s.value===e,onClick:()=>s.value=e,children:B(`view.${e}`)},e))}),!h&&n(p,{small:!0,bare:!0,icon:ne,"aria-disabled":!S,onClick:ee,children:B(`undo`)}),n(`span`,{class:`grow`}),n(ss,{name:e.name,catalog:o})]}),n(O.Provider,{value:{section:`flow`,name:e.name,isNew:!0,errors:r,warnings:i},children:v.value?n(`div`,{class:`flow-wide`,children:n(P,{kind:`error`,children:v.value.status===422?B(`unreadable`):A(v.value.details)})}):h?b===void 0?w:n(co,{text:b,onChange:t=>a.put(e,{toml:t})}):y?n(so,{flow:{steps:y,catalog:o},selected:c,reached:l.value,onChange:C}):w}),n(ns,{name:e.name,catalog:o,reached:l})]}):w}
function ss({name:t,catalog:r}){let a=N()
,o=r(`service`)
,c=o.filter(({values:e})=>e.flow===t)
,l=c.length>0?B(`usedBy`,{services:c.map(({title:e})=>e).join(`, `)}):B(`unused`)
;return n(`div`,{class:c.length>0?void 0:`flow-unused`,children:n(i,{label:l,icon:c.length>0?s:e,worded:!0,form:!0,children:n(`div`,{class:`admin-rows flow-services`,children:[n(`p`,{class:`soft`,children:B(`usedBy.help`)}),o.map(e=>{let r=e.base?.flow===t?void 0:e.base?.flow
;return n(et,{checked:c.includes(e),onToggle:()=>a.put(e,j(e.values,`flow`,c.includes(e)?r:t)),children:e.title},e.name)})]})})})}
export{os as default};