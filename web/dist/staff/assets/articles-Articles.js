import{$r as e,Ar as t,C as n,Dn as r,En as i,Et as a,Lr as o,Nn as s,Rr as c,S as l,Tt as u,Ur as d,Xn as f,Xr as p,_t as m,br as h,cn as g,dt as _,ft as v,ii as y,k as b,kr as x,l as S,mt as C,nr as w,pr as T,pt as E,ri as D,xr as O,zt as k}from"./shared.js";import{D as A,k as j}from"./talk.js";var M=c({title:`Articles`,intro:`Write or import your help articles. Then an admin can switch on the answer bot and agent assist for a service, under Automation.`,choose:`Select an article, or write a new one.`,find:`Find by title`,new:`New article`,back:`Back to the list`,count:{one:`{count} article`,other:`{count} articles`},narrow:`Search to see the other articles.`,more:`and {count} more`,"search.keywords":`Search by keywords`,"search.hybrid":`Search by keywords and meaning`,"search.indexing":`New text is found by keywords until its embeddings are ready`,"search.failing":`The embedding model fails, so search falls back to keywords: {error}`,"search.rejected":`The embedding model rejected a passage of this article.`,id:`ID: {id}`,"field.title":`Title`,"field.text":`Text`,"field.language":`Language`,"field.url":`Public link`,"field.units":`Units`,"field.questions":`Example questions`,"field.internal":`Internal`,optional:`optional`,preview:`Preview`,"questions.hint":`one per line, as customers would ask`,"language.hint":`such as en; empty for all customers`,"units.hint":`none means all`,"internal.long":`Internal: only staff see it, and the bot never uses it`,personal:`Leave out personal data: earlier versions are kept, and erasure does not cover them.`,foreign:`This article is shared with other units. Only an admin can change it.`,conflict:`Someone else has changed or deleted this article. Save again to replace their version, or discard your changes to see it.`,save:`Save`,saved:`Saved. It can be found now.`,discard:`Discard changes`,delete:`Delete`,"delete.sure":`Delete for everyone`,import:`Import`,"import.title":`Import articles`,"import.formats":`Markdown, web pages, spreadsheets with the columns Title and Text, and Zendesk or Intercom exports. You see the changes before they apply.`,"import.files":`Choose files`,"import.folder":`Choose a folder`,"import.chosen":{one:`{count} file`,other:`{count} files`},"import.base":`Address of your help pages`,"import.base.hint":`optional; completes relative links`,"import.overwrite":`Overwrite Internal, units and example questions, even if the files do not set them`,"import.kept":`These stay internal, although their files do not say so`,public:`Public`,masked:`Customers will see a part of the text masked, such as an IBAN. An admin can add an exception to the masks.`,"import.prune":`Remove all articles that are not in these files`,"import.pruneUnits":`Remove all articles of the chosen units that are not in these files`,"import.check":`Show changes`,"import.tooLarge":`The files are larger than 24 MiB in total. Import them in parts. Nothing was changed.`,"import.unreadable":`{name} cannot be read. Nothing was changed.`,working:`Working…`,apply:{one:`Apply {count} change`,other:`Apply {count} changes`},applied:{one:`{count} change is active as version {version}.`,other:`{count} changes are active as version {version}.`},added:`{count} to add`,changed:`{count} to change`,removed:`{count} to remove`,skipped:`{count} skipped`,warning:`Warning: {message}.`,warnings:{one:`{count} warning`,other:`{count} warnings`},same:`There is nothing to change.`,version:`Version {version}`,versions:`Versions`,"versions.none":`There are no versions yet.`,"versions.active":`Active`,"versions.compare":`Compare`,"versions.restore":`Restore version {version}`,"versions.older":`Older`,"versions.newest":`Newest`},{de:()=>o(()=>import(`./articles-de.js`),[],import.meta.url)})
,N=3e5
,P=e=>e.field&&e.detail?O(m(e.detail)):C(e)
,F=e=>l({article:``,view:``,...e},{step:!0})
,I=e=>({"If-Match":String(e)})
,L=()=>f(`GET /v1/knowledge/articles`,{timeoutMs:N})
,R=(e,t)=>f(`GET /v1/knowledge/articles/{article}`,{path:{article:e},query:t?{version:t}:{}})
;function z(e,t){let n=[...e.toLowerCase()].slice(0,30).join(``).match(/[\p{L}\p{N}]+/gu)?.join(`-`)??`article`
,r=n
;for(let e=2
;t.includes(r);e+=1)r=`${n}-${e}`;
return r}
var B=500
,V=[`title`,`text`,`language`,`url`,`units`,`questions`,`internal`]
,H=[`removed`,`changed`,`added`]
;function U({title:e,children:t}){return i(`div`,{class:`row`,children:[i(`h2`,{class:`grow cut`,dir:`auto`,children:e}),t,i(u,{bare:!0,icon:k,iconLabel:M(`back`),onClick:()=>F({})})]})}
var W=({text:e})=>e?i(`p`,{class:`refusal`,role:`alert`,children:e}):null
;function G({label:e,checked:t,onChange:n}){return i(`label`,{class:`row`,children:[i(`input`,{type:`checkbox`,checked:t,onChange:({currentTarget:e})=>n(e.checked)}),e]})}
var K=({units:e,may_share:t})=>t&&e.length>1?[]:e
;function q({list:e,units:t,onChange:n}){let r=[...new Set([...e.units,...t])]
;return r.length<2?null:i(`fieldset`,{children:[i(`legend`,{children:[i(`b`,{children:M(`field.units`)}),` `,e.may_share&&i(`span`,{class:`soft`,children:M(`units.hint`)})]}),i(`div`,{class:`row wraps`,children:r.map(e=>i(G,{label:h(e,s.value?.units.find(t=>t.unit===e)?.title),checked:t.includes(e),onChange:r=>n(r?[...t,e]:t.filter(t=>t!==e))},e))})]})}
function J({title:e,rows:t,open:n}){return t.length===0?null:i(`details`,{class:`article-changes`,open:n,children:[i(`summary`,{children:e}),i(`ul`,{children:[t.slice(0,B).map(([e,t],n)=>i(`li`,{children:[i(`bdi`,{children:e}),` `,i(`span`,{class:`soft`,children:t})]},n)),t.length>B&&i(`li`,{class:`soft`,children:M(`more`,{count:t.length-B})})]})]})}
function Y({result:{changes:e,skipped:t,kept_internal:n,warnings:r=[]}}){let a=e=>V.filter(t=>e.includes(t)).map(e=>M(`field.${e}`))
;return i(y,{children:[i(J,{title:M(`skipped`,{count:t.length}),rows:t.map(({source:e,cause:t})=>[e,O(m(t))]),open:t.some(({error:e})=>e)}),i(J,{title:M(`warnings`,{count:r.length}),rows:r.map(({source:e,message:t})=>[e,O(m(t))]),open:!0}),i(J,{title:M(`import.kept`),rows:n.map(e=>[e,``]),open:!0}),i(J,{title:M(`masked`),rows:e.filter(({masked:e})=>e).map(({title:e})=>[e,``]),open:!0}),H.map(t=>{let n=e.filter(({change:e})=>e===t)
,r=n.map(({title:e,fields:t,internal:n})=>[e,[M(n?`field.internal`:`public`),a(t).join(`, `)].filter(Boolean).join(` · `)])
;return i(J,{title:M(t,{count:n.length}),rows:r,open:n.length<=20},t)}),e.length===0&&i(`p`,{children:M(`same`)})]})}
function ee(e){let{id:t,list:n,reload:r}=e
,a=E(async()=>t?R(t):null,t,n.version)
,[o,s]=[a.data.value,a.problem.value]
;return t&&!o?i(W,{text:s?_(s,P):``}):i(te,{...e,stored:o,reload:()=>r().then(()=>a.load())})}
function te({id:e,list:t,reload:n,saved:r,stored:a}){let o=p(()=>new T(`sessionStorage`,`holdfast.articles.${w.peek()?.agent}.`),[])
,s=d(o.get(e)??null)
,{content:c,from:l}=s.value??{content:a??{title:``,text:``,units:K(t)},from:a}
,{busy:h,error:g,run:_}=v(P)
,y=d(!1)
,b=t.articles.find(t=>t.id===e)?.editable===!1
,x=t=>{[s.value,r.value]=[t,null],o.set(e,t)
}
,C=e=>x({from:l,content:{...c,...e}})
;D(()=>{let e=S()
;e&&!b&&C({questions:[...new Set([...c.questions??[],e])]})
},[]);
let E=async t=>{let{version:i,articles:a}=await L()
,o=a.map(e=>e.id)
,s=o.includes(e)?await R(e,i):null
;if(JSON.stringify(s)!==JSON.stringify(l))return x({content:c,from:s}),g.value=M(`conflict`),n();let u=e||z(c.title,o)
,d={path:{article:u},header:I(i),timeoutMs:N}
,{changes:p,warnings:h=[]}=t?await f(`PUT /v1/knowledge/articles/{article}`,{...d,body:t}):await f(`DELETE /v1/knowledge/articles/{article}`,d)
;await n(),x(null);
let _=h.map(({message:e})=>M(`warning`,{message:O(m(e))}))
;p.some(({masked:e})=>e)&&_.push(M(`masked`)),r.value={id:u,notes:_},t&&e||F(t?{article:u}:{})
}
,k=()=>{y.value&&_(()=>E(null)),y.value=!y.value
}
;return i(`form`,{class:`article-form`,"aria-busy":h.value,onSubmit:e=>{e.preventDefault(),_(()=>E(c))
},children:[i(U,{title:a?.title??M(`new`),children:e&&i(`span`,{class:`soft small-text cut`,children:M(`id`,{id:e})})}),i(`fieldset`,{disabled:b||h.value,children:i(ne,{list:t,content:c,onChange:C})}),i(`p`,{class:`soft`,children:M(b?`foreign`:`personal`)}),i(W,{text:g.value}),i(`div`,{class:`row wraps`,hidden:b,children:[i(u,{primary:!0,type:`submit`,children:M(`save`)}),s.value&&i(u,{bare:!0,onClick:()=>x(null),children:M(`discard`)}),i(`span`,{class:`grow soft`,role:`status`,children:r.value?.id===e&&[M(`saved`),...r.value.notes].join(` `)}),e&&i(u,{bare:!y.value,onClick:k,children:M(y.value?`delete.sure`:`delete`)})]})]})}
function ne({list:e,content:t,onChange:n}){let r=e=>({label:M(`field.${e}`),value:t[e]??``,onInput:({currentTarget:t})=>n({[e]:t.value})})
;return i(y,{children:[i(a,{...r(`title`),required:!0,maxLength:300}),i(`div`,{class:`pair`,children:[i(a,{...r(`text`),hint:`Markdown`,required:!0,lines:10}),i(`section`,{class:`labelled article-preview`,"aria-label":M(`preview`),children:[i(`span`,{class:`label`,children:M(`preview`)}),i(A,{text:t.text,markdown:!0})]})]}),i(a,{label:M(`field.questions`),hint:M(`questions.hint`),lines:3,value:t.questions?.join(`
`)??``,onInput:({currentTarget:e})=>n({questions:e.value.split(`
`)})}),i(`div`,{class:`pair`,children:[i(a,{...r(`url`),hint:M(`optional`),type:`url`}),i(a,{...r(`language`),hint:M(`language.hint`)})]}),i(q,{list:e,units:t.units??[],onChange:e=>n({units:e})}),i(G,{label:M(`internal.long`),checked:t.internal===!0,onChange:e=>n({internal:e})})]})}
var re=24<<20
,X=/\.(md|markdown|mdx|txt|x?html?|[ct]sv|xlsx?|ods|(nd)?jsonl?)$/i
,Z=e=>e.webkitRelativePath.replace(/^[^/]*\//,``)||e.name
;function ie(e){return new Promise((t,n)=>{let r=new FileReader
;r.onload=()=>t({name:Z(e),content:String(r.result).split(`base64,`)[1]??``}),r.onerror=()=>n(M(`import.unreadable`,{name:Z(e)})),r.readAsDataURL(X.test(e.name)?e:new Blob)
})}
function ae({list:e,reload:t}){let n=d({files:[],units:K(e)})
,r=d(null)
,o=d(``)
,{busy:s,error:c,run:l}=v(P)
,{files:p,prune:m,overwrite:h,units:g=[],base_url:_}=n.value
,y=e=>{[n.value,r.value,o.value]=[{...n.value,...e},null,``]
}
,b=async()=>{r.value=await f(`POST /v1/knowledge/import`,{query:{dry_run:!0},body:n.value,timeoutMs:N})
}
,x=async e=>{let t=e.filter(e=>!/(^|\/)\./.test(Z(e)))
;y({files:[]}),t.reduce((e,t)=>e+(X.test(t.name)?t.size:0),0)>re?c.value=M(`import.tooLarge`):(y({files:await Promise.all(t.map(ie)),folder:e[0]?.webkitRelativePath.split(`/`)[0]??``}),await b())
}
,S=async({version:e})=>{r.value=null;
let i=await f(`POST /v1/knowledge/import`,{header:I(e),body:n.value,timeoutMs:N})
;y({files:[]}),await t(),o.value=M(`applied`,{count:i.changes.length,version:i.version})
}
,C=r.value
;return i(`form`,{"aria-busy":s.value,onSubmit:e=>{e.preventDefault(),l(()=>C?S(C):b())
},children:[i(U,{title:M(`import.title`)}),i(`p`,{class:`soft`,children:[M(`import.formats`),` `,M(`personal`)]}),i(`fieldset`,{disabled:s.value,children:[i(`div`,{class:`row wraps`,children:[i(Q,{label:M(`import.files`),onChoose:e=>void l(()=>x(e))}),i(Q,{label:M(`import.folder`),onChoose:e=>void l(()=>x(e)),isFolder:!0}),p.length>0&&i(`span`,{class:`soft`,children:M(`import.chosen`,{count:p.length})})]}),i(a,{label:M(`import.base`),hint:M(`import.base.hint`),type:`url`,value:_??``,onInput:({currentTarget:e})=>y({base_url:e.value})}),i(q,{list:e,units:g,onChange:e=>y({units:e})}),i(G,{label:M(`import.overwrite`),checked:h===!0,onChange:e=>y({overwrite:e})}),i(G,{label:M(g.length>0&&g.length<e.units.length?`import.pruneUnits`:`import.prune`),checked:m===!0,onChange:e=>y({prune:e})})]}),i(W,{text:c.value}),C&&i(Y,{result:C}),i(`div`,{class:`row`,children:[p.length>0&&C?.changes.length!==0&&i(u,{primary:!0,type:`submit`,children:C?M(`apply`,{count:C.changes.length}):M(`import.check`)}),i(`span`,{role:`status`,children:s.value?M(`working`):o.value})]})]})}
function Q({label:t,isFolder:n,onChoose:r}){let a=e(null)
;return i(y,{children:[i(u,{onClick:()=>a.current?.click(),children:t}),i(`input`,{ref:a,type:`file`,hidden:!0,multiple:!0,...n&&{webkitdirectory:!0},onChange:({currentTarget:e})=>{r([...e.files??[]]),e.value=``
}})]})}
function oe({list:e,reload:t}){let n=d(0)
,a={before:n.value||e.version+1}
,{data:o}=E(()=>f(`GET /v1/knowledge/versions`,{query:a}),String(a.before))
,s=d(null)
,{busy:c,error:l,run:p}=v(P)
,m=async e=>{let t=await f(`POST /v1/knowledge/restore`,{query:{dry_run:!0},body:{version:e},timeoutMs:N})
;s.value={version:e,result:t}
}
,h=async(e,r)=>{await f(`POST /v1/knowledge/restore`,{header:I(r),body:{version:e},timeoutMs:N}),[s.value,n.value]=[null,0],await t()
}
,[g,_]=[s.value,o.value?.versions.at(-1)?.version??0]
;return i(`form`,{"aria-busy":c.value,children:[i(U,{title:M(`versions`)}),i(W,{text:l.value}),e.version===0&&i(`p`,{class:`soft`,children:M(`versions.none`)}),i(`ul`,{class:`article-versions`,children:o.value?.versions.map(({version:t,at:n,author:a})=>i(`li`,{children:[i(`div`,{class:`row`,children:[i(`b`,{children:M(`version`,{version:t})}),i(`span`,{class:`grow soft`,children:[x(n),` · `,r(a.replace(/^\w+:/,``))]}),t===e.version?i(`span`,{class:`chip`,children:M(`versions.active`)}):i(u,{small:!0,onClick:()=>void p(()=>m(t)),children:M(`versions.compare`)})]}),g?.version===t&&i(Y,{result:g.result}),g?.version===t&&g.result.changes.length>0&&i(`div`,{children:i(u,{primary:!0,onClick:()=>void p(()=>h(t,g.result.version)),children:M(`versions.restore`,{version:t})})})]},t))}),i(`div`,{class:`row`,children:[n.value>0&&i(u,{onClick:()=>n.value=0,children:M(`versions.newest`)}),_>1&&i(u,{onClick:()=>n.value=_,children:M(`versions.older`)})]})]})}
var $=200
,se=5e3
;function ce({tabs:e}){let t=E(L,``)
,{article:r=``,view:a}=n.value
,[o,s]=[t.data.value,t.problem.value]
,c=d(null)
,l=()=>t.load()
;return D(()=>void j(),[]),D(()=>{let e=o?.search===`indexing`||o?.search===`failing`?setTimeout(l,se):void 0
;return()=>clearTimeout(e)},[o]),i(`main`,{class:`library articles ${r||a?`edits`:``}`,children:[i(`h1`,{class:`unseen`,children:M(`title`)}),i(`div`,{class:`entries`,children:[e,o&&i(le,{list:o,open:r}),s&&i(`p`,{class:`empty`,role:`alert`,children:_(s)})]}),i(`div`,{class:`leaf`,children:[o&&a===`import`&&i(ae,{list:o,reload:l}),o&&a===`versions`&&i(oe,{list:o,reload:l}),o&&(r||a===`new`)&&i(ee,{id:r,list:o,reload:l,saved:c},r),o&&!r&&!a&&i(`p`,{class:`empty`,children:M(o.articles.length?`choose`:`intro`)})]})]})}
function le({list:e,open:n}){let r=d(``)
,a=b(r.value)
,o=e.articles.filter(({id:e,title:t})=>b(`${t} ${e}`).includes(a)).sort((e,t)=>Number(t.embedding_failed)-Number(e.embedding_failed)||e.title.localeCompare(t.title))
;return i(y,{children:[i(`div`,{class:`row`,children:[i(`input`,{type:`search`,class:`field`,"aria-label":M(`find`),placeholder:M(`find`),onInput:({currentTarget:e})=>r.value=e.value}),i(u,{icon:g,onClick:()=>F({view:`new`}),children:M(`new`)})]}),i(`div`,{class:`row article-tools`,children:[i(`span`,{class:`grow soft small-text`,role:`status`,children:[M(`count`,{count:o.length}),` · `,M(`search.${e.search}`,{error:e.search_error??``})]}),i(u,{small:!0,onClick:()=>F({view:`import`}),children:M(`import`)}),i(u,{small:!0,onClick:()=>F({view:`versions`}),children:M(`versions`)})]}),i(`ul`,{children:[o.slice(0,$).map(({id:e,title:r,language:a,internal:o,embedding_failed:s})=>i(`li`,{children:i(`button`,{type:`button`,"aria-current":n===e||void 0,onClick:()=>F({article:e}),children:[i(`span`,{class:`row`,children:[i(`span`,{class:`cut grow`,dir:`auto`,children:r}),a&&i(`span`,{class:`soft small-text`,children:t(a)}),o&&i(`span`,{class:`small-text article-internal`,children:M(`field.internal`)})]}),s&&i(`span`,{class:`soft small-text`,children:M(`search.rejected`)})]})},e)),o.length>$&&i(`li`,{class:`empty`,children:M(`narrow`)})]})]})}
export{ce as Articles};