import{C as e,En as t,Et as n,Hr as r,Jn as i,Nn as a,Nr as o,On as s,Pr as c,S as l,Tr as u,Tt as d,Vr as f,_r as p,_t as m,ci as h,cn as g,dt as _,ei as v,er as y,ft as b,k as x,mt as S,o as C,pt as w,qr as T,ri as E,si as D,wr as O,zt as k}from"./shared.js";import{M as ee,P as te}from"./talk.js";var A=r({title:`Articles`,intro:`Write or import your help articles. Then an admin can switch on the answer bot and agent assist for a service, under Automation.`,choose:`Select an article, or write a new one.`,find:`Find by title`,new:`New article`,back:`Back to the list`,count:{one:`{count} article`,other:`{count} articles`},narrow:`Search to see the other articles.`,more:`and {count} more`,"search.keywords":`Search by keywords`,"search.hybrid":`Search by keywords and meaning`,"search.indexing":`New text is found by keywords until its embeddings are ready`,"search.failing":`The embedding model fails, so search falls back to keywords: {error}`,"search.rejected":`The embedding model rejected a passage of this article.`,id:`ID: {id}`,"field.title":`Title`,"field.text":`Text`,"field.language":`Language`,"field.url":`Public link`,"field.units":`Units`,"field.questions":`Example questions`,"field.internal":`Internal`,optional:`optional`,preview:`Preview`,"questions.hint":`one per line, as customers would ask`,"language.hint":`such as en; empty for all customers`,"units.hint":`none means all`,"internal.long":`Internal: only staff see it, and the bot never uses it`,personal:`Leave out personal data: earlier versions are kept, and erasure does not cover them.`,foreign:`This article is shared with other units. Only an admin can change it.`,conflict:`Someone else has changed or deleted this article. Save again to replace their version, or discard your changes to see it.`,save:`Save`,saved:`Saved. It can be found now.`,discard:`Discard changes`,delete:`Delete`,"delete.sure":`Delete for everyone`,import:`Import`,"import.title":`Import articles`,"import.formats":`Markdown, web pages, spreadsheets with the columns Title and Text, and Zendesk or Intercom exports. You see the changes before they apply.`,"import.files":`Choose files`,"import.folder":`Choose a folder`,"import.chosen":{one:`{count} file`,other:`{count} files`},"import.base":`Address of your help pages`,"import.base.hint":`optional; completes relative links`,"import.overwrite":`Overwrite Internal, units and example questions, even if the files do not set them`,"import.kept":`These stay internal, although their files do not say so`,public:`Public`,masked:`Customers will see a part of the text masked, such as an IBAN. An admin can add an exception to the masks.`,"import.prune":`Remove all articles that are not in these files`,"import.pruneUnits":`Remove all articles of the chosen units that are not in these files`,"import.check":`Show changes`,"import.tooLarge":`The files are larger than 24 MiB in total. Import them in parts. Nothing was changed.`,"import.unreadable":`{name} cannot be read. Nothing was changed.`,working:`Working…`,apply:{one:`Apply {count} change`,other:`Apply {count} changes`},applied:{one:`{count} change is active as version {version}.`,other:`{count} changes are active as version {version}.`},added:`{count} to add`,changed:`{count} to change`,removed:`{count} to remove`,skipped:`{count} skipped`,warning:`Warning: {message}.`,warnings:{one:`{count} warning`,other:`{count} warnings`},same:`There is nothing to change.`,version:`Version {version}`,versions:`Versions`,"versions.none":`There are no versions yet.`,"versions.active":`Active`,"versions.compare":`Compare`,"versions.restore":`Restore version {version}`,"versions.older":`Older`,"versions.newest":`Newest`},{de:()=>f(()=>import(`./articles-de.js`),[],import.meta.url)})
,j=3e5
,M=e=>e.field&&e.detail?u(m(e.detail)):S(e)
,N=e=>l({article:``,view:``,...e},{step:!0})
,P=e=>({"If-Match":String(e)})
,F=()=>i(`GET /v1/knowledge/articles`,{timeoutMs:j})
,I=(e,t)=>i(`GET /v1/knowledge/articles/{article}`,{path:{article:e},query:t?{version:t}:{}})
;function ne(e,t){let n=[...e.toLowerCase()].slice(0,30).join(``).match(/[\p{L}\p{N}]+/gu)?.join(`-`)??`article`
,r=n
;for(let e=2
;t.includes(r);e+=1)r=`${n}-${e}`;
return r}
var L=500
,re=[`title`,`text`,`language`,`url`,`units`,`questions`,`internal`]
,ie=[`removed`,`changed`,`added`]
;function R({title:e,children:n}){return t(`div`,{class:`row`,children:[t(`h2`,{class:`grow cut`,dir:`auto`,children:e}),n,t(d,{bare:!0,icon:k,iconLabel:A(`back`),onClick:()=>N({})})]})}
var z=({text:e})=>e?t(`p`,{class:`refusal`,role:`alert`,children:e}):null
;function B({label:e,checked:n,onChange:r}){return t(`label`,{class:`row`,children:[t(`input`,{type:`checkbox`,checked:n,onChange:({currentTarget:e})=>r(e.checked)}),e]})}
var V=({units:e,may_share:t})=>t&&e.length>1?[]:e
;function H({list:e,units:n,onChange:r}){let i=[...new Set([...e.units,...n])]
;return i.length<2?null:t(`fieldset`,{children:[t(`legend`,{children:[t(`b`,{children:A(`field.units`)}),` `,e.may_share&&t(`span`,{class:`soft`,children:A(`units.hint`)})]}),t(`div`,{class:`row wraps`,children:i.map(e=>t(B,{label:O(e,a.value?.units.find(t=>t.unit===e)?.title),checked:n.includes(e),onChange:t=>r(t?[...n,e]:n.filter(t=>t!==e))},e))})]})}
function U({title:e,rows:n,open:r}){return n.length===0?null:t(`details`,{class:`article-changes`,open:r,children:[t(`summary`,{children:e}),t(`ul`,{children:[n.slice(0,L).map(([e,n],r)=>t(`li`,{children:[t(`bdi`,{children:e}),` `,t(`span`,{class:`soft`,children:n})]},r)),n.length>L&&t(`li`,{class:`soft`,children:A(`more`,{count:n.length-L})})]})]})}
function W({result:{changes:e,skipped:n,kept_internal:r,warnings:i=[]}}){let a=e=>re.filter(t=>e.includes(t)).map(e=>A(`field.${e}`))
;return t(h,{children:[t(U,{title:A(`skipped`,{count:n.length}),rows:n.map(({source:e,cause:t})=>[e,u(m(t))]),open:n.some(({error:e})=>e)}),t(U,{title:A(`warnings`,{count:i.length}),rows:i.map(({source:e,message:t})=>[e,u(m(t))]),open:!0}),t(U,{title:A(`import.kept`),rows:r.map(e=>[e,``]),open:!0}),t(U,{title:A(`masked`),rows:e.filter(({masked:e})=>e).map(({title:e})=>[e,``]),open:!0}),ie.map(n=>{let r=e.filter(({change:e})=>e===n)
,i=r.map(({title:e,fields:t,internal:n})=>[e,[A(n?`field.internal`:`public`),a(t).join(`, `)].filter(Boolean).join(` · `)])
;return t(U,{title:A(n,{count:r.length}),rows:i,open:r.length<=20},n)}),e.length===0&&t(`p`,{children:A(`same`)})]})}
function G(e){let{id:n,list:r,reload:i}=e
,a=w(async()=>n?I(n):null,n,r.version)
,[o,s]=[a.data.value,a.problem.value]
;return n&&!o?t(z,{text:s?_(s,M):``}):t(K,{...e,stored:o,reload:()=>i().then(()=>a.load())})}
function K({id:e,list:n,reload:r,saved:a,stored:o}){let s=v(()=>new p(`sessionStorage`,`holdfast.articles.${y.peek()?.agent}.`),[])
,c=T(s.get(e)??null)
,{content:l,from:f}=c.value??{content:o??{title:``,text:``,units:V(n)},from:o}
,{busy:h,error:g,run:_}=b(M)
,x=T(!1)
,S=n.articles.find(t=>t.id===e)?.editable===!1
,w=t=>{[c.value,a.value]=[t,null],s.set(e,t)
}
,E=e=>w({from:f,content:{...l,...e}})
;D(()=>{let e=C()
;e&&!S&&E({questions:[...new Set([...l.questions??[],e])]})
},[]);
let O=async t=>{let{version:n,articles:o}=await F()
,s=o.map(e=>e.id)
,c=s.includes(e)?await I(e,n):null
;if(JSON.stringify(c)!==JSON.stringify(f))return w({content:l,from:c}),g.value=A(`conflict`),r();let d=e||ne(l.title,s)
,p={path:{article:d},header:P(n),timeoutMs:j}
,{changes:h,warnings:_=[]}=t?await i(`PUT /v1/knowledge/articles/{article}`,{...p,body:t}):await i(`DELETE /v1/knowledge/articles/{article}`,p)
;await r(),w(null);
let v=_.map(({message:e})=>A(`warning`,{message:u(m(e))}))
;h.some(({masked:e})=>e)&&v.push(A(`masked`)),a.value={id:d,notes:v},t&&e||N(t?{article:d}:{})
}
,k=()=>{x.value&&_(()=>O(null)),x.value=!x.value
}
;return t(`form`,{class:`article-form`,"aria-busy":h.value,onSubmit:e=>{e.preventDefault(),_(()=>O(l))
},children:[t(R,{title:o?.title??A(`new`),children:e&&t(`span`,{class:`soft small-text cut`,children:A(`id`,{id:e})})}),t(`fieldset`,{disabled:S||h.value,children:t(q,{list:n,content:l,onChange:E})}),t(`p`,{class:`soft`,children:A(S?`foreign`:`personal`)}),t(z,{text:g.value}),t(`div`,{class:`row wraps`,hidden:S,children:[t(d,{primary:!0,type:`submit`,children:A(`save`)}),c.value&&t(d,{bare:!0,onClick:()=>w(null),children:A(`discard`)}),t(`span`,{class:`grow soft`,role:`status`,children:a.value?.id===e&&[A(`saved`),...a.value.notes].join(` `)}),e&&t(d,{bare:!x.value,onClick:k,children:A(x.value?`delete.sure`:`delete`)})]})]})}
function q({list:e,content:r,onChange:i}){let a=e=>({label:A(`field.${e}`),value:r[e]??``,onInput:({currentTarget:t})=>i({[e]:t.value})})
;return t(h,{children:[t(n,{...a(`title`),required:!0,maxLength:300}),t(`div`,{class:`pair`,children:[t(n,{...a(`text`),hint:`Markdown`,required:!0,lines:10}),t(`section`,{class:`labelled article-preview`,"aria-label":A(`preview`),children:[t(`span`,{class:`label`,children:A(`preview`)}),t(ee,{text:r.text,markdown:!0})]})]}),t(n,{label:A(`field.questions`),hint:A(`questions.hint`),lines:3,value:r.questions?.join(`
`)??``,onInput:({currentTarget:e})=>i({questions:e.value.split(`
`)})}),t(`div`,{class:`pair`,children:[t(n,{...a(`url`),hint:A(`optional`),type:`url`}),t(n,{...a(`language`),hint:A(`language.hint`)})]}),t(H,{list:e,units:r.units??[],onChange:e=>i({units:e})}),t(B,{label:A(`internal.long`),checked:r.internal===!0,onChange:e=>i({internal:e})})]})}
var J=24<<20
,Y=/\.(md|markdown|mdx|txt|x?html?|[ct]sv|xlsx?|ods|(nd)?jsonl?)$/i
,X=e=>e.webkitRelativePath.replace(/^[^/]*\//,``)||e.name
;function ae(e){return new Promise((t,n)=>{let r=new FileReader
;r.onload=()=>t({name:X(e),content:String(r.result).split(`base64,`)[1]??``}),r.onerror=()=>n(A(`import.unreadable`,{name:X(e)})),r.readAsDataURL(Y.test(e.name)?e:new Blob)
})}
function oe({list:e,reload:r}){let a=T({files:[],units:V(e)})
,o=T(null)
,s=T(``)
,{busy:c,error:l,run:u}=b(M)
,{files:f,prune:p,overwrite:m,units:h=[],base_url:g}=a.value
,_=e=>{[a.value,o.value,s.value]=[{...a.value,...e},null,``]
}
,v=async()=>{o.value=await i(`POST /v1/knowledge/import`,{query:{dry_run:!0},body:a.value,timeoutMs:j})
}
,y=async e=>{let t=e.filter(e=>!/(^|\/)\./.test(X(e)))
;_({files:[]}),t.reduce((e,t)=>e+(Y.test(t.name)?t.size:0),0)>J?l.value=A(`import.tooLarge`):(_({files:await Promise.all(t.map(ae)),folder:e[0]?.webkitRelativePath.split(`/`)[0]??``}),await v())
}
,x=async({version:e})=>{o.value=null;
let t=await i(`POST /v1/knowledge/import`,{header:P(e),body:a.value,timeoutMs:j})
;_({files:[]}),await r(),s.value=A(`applied`,{count:t.changes.length,version:t.version})
}
,S=o.value
;return t(`form`,{"aria-busy":c.value,onSubmit:e=>{e.preventDefault(),u(()=>S?x(S):v())
},children:[t(R,{title:A(`import.title`)}),t(`p`,{class:`soft`,children:[A(`import.formats`),` `,A(`personal`)]}),t(`fieldset`,{disabled:c.value,children:[t(`div`,{class:`row wraps`,children:[t(Z,{label:A(`import.files`),onChoose:e=>void u(()=>y(e))}),t(Z,{label:A(`import.folder`),onChoose:e=>void u(()=>y(e)),isFolder:!0}),f.length>0&&t(`span`,{class:`soft`,children:A(`import.chosen`,{count:f.length})})]}),t(n,{label:A(`import.base`),hint:A(`import.base.hint`),type:`url`,value:g??``,onInput:({currentTarget:e})=>_({base_url:e.value})}),t(H,{list:e,units:h,onChange:e=>_({units:e})}),t(B,{label:A(`import.overwrite`),checked:m===!0,onChange:e=>_({overwrite:e})}),t(B,{label:A(h.length>0&&h.length<e.units.length?`import.pruneUnits`:`import.prune`),checked:p===!0,onChange:e=>_({prune:e})})]}),t(z,{text:l.value}),S&&t(W,{result:S}),t(`div`,{class:`row`,children:[f.length>0&&S?.changes.length!==0&&t(d,{primary:!0,type:`submit`,children:S?A(`apply`,{count:S.changes.length}):A(`import.check`)}),t(`span`,{role:`status`,children:c.value?A(`working`):s.value})]})]})}
function Z({label:e,isFolder:n,onChoose:r}){let i=E(null)
;return t(h,{children:[t(d,{onClick:()=>i.current?.click(),children:e}),t(`input`,{ref:i,type:`file`,hidden:!0,multiple:!0,...n&&{webkitdirectory:!0},onChange:({currentTarget:e})=>{r([...e.files??[]]),e.value=``
}})]})}
function Q({list:e,reload:n}){let r=T(0)
,a={before:r.value||e.version+1}
,{data:c}=w(()=>i(`GET /v1/knowledge/versions`,{query:a}),String(a.before))
,l=T(null)
,{busy:u,error:f,run:p}=b(M)
,m=async e=>{let t=await i(`POST /v1/knowledge/restore`,{query:{dry_run:!0},body:{version:e},timeoutMs:j})
;l.value={version:e,result:t}
}
,h=async(e,t)=>{await i(`POST /v1/knowledge/restore`,{header:P(t),body:{version:e},timeoutMs:j}),[l.value,r.value]=[null,0],await n()
}
,[g,_]=[l.value,c.value?.versions.at(-1)?.version??0]
;return t(`form`,{"aria-busy":u.value,children:[t(R,{title:A(`versions`)}),t(z,{text:f.value}),e.version===0&&t(`p`,{class:`soft`,children:A(`versions.none`)}),t(`ul`,{class:`article-versions`,children:c.value?.versions.map(({version:n,at:r,author:i})=>t(`li`,{children:[t(`div`,{class:`row`,children:[t(`b`,{children:A(`version`,{version:n})}),t(`span`,{class:`grow soft`,children:[o(r),` · `,s(i.replace(/^\w+:/,``))]}),n===e.version?t(`span`,{class:`chip`,children:A(`versions.active`)}):t(d,{small:!0,onClick:()=>void p(()=>m(n)),children:A(`versions.compare`)})]}),g?.version===n&&t(W,{result:g.result}),g?.version===n&&g.result.changes.length>0&&t(`div`,{children:t(d,{primary:!0,onClick:()=>void p(()=>h(n,g.result.version)),children:A(`versions.restore`,{version:n})})})]},n))}),t(`div`,{class:`row`,children:[r.value>0&&t(d,{onClick:()=>r.value=0,children:A(`versions.newest`)}),_>1&&t(d,{onClick:()=>r.value=_,children:A(`versions.older`)})]})]})}
var $=200
,se=5e3
;function ce({tabs:n}){let r=w(F,``)
,{article:i=``,view:a}=e.value
,[o,s]=[r.data.value,r.problem.value]
,c=T(null)
,l=()=>r.load()
;return D(()=>void te(),[]),D(()=>{let e=o?.search===`indexing`||o?.search===`failing`?setTimeout(l,se):void 0
;return()=>clearTimeout(e)},[o]),t(`main`,{class:`library articles ${i||a?`edits`:``}`,children:[t(`h1`,{class:`unseen`,children:A(`title`)}),t(`div`,{class:`entries`,children:[n,o&&t(le,{list:o,open:i}),s&&t(`p`,{class:`empty`,role:`alert`,children:_(s)})]}),t(`div`,{class:`leaf`,children:[o&&a===`import`&&t(oe,{list:o,reload:l}),o&&a===`versions`&&t(Q,{list:o,reload:l}),o&&(i||a===`new`)&&t(G,{id:i,list:o,reload:l,saved:c},i),o&&!i&&!a&&t(`p`,{class:`empty`,children:A(o.articles.length?`choose`:`intro`)})]})]})}
function le({list:e,open:n}){let r=T(``)
,i=x(r.value)
,a=e.articles.filter(({id:e,title:t})=>x(`${t} ${e}`).includes(i)).sort((e,t)=>Number(t.embedding_failed)-Number(e.embedding_failed)||e.title.localeCompare(t.title))
;return t(h,{children:[t(`div`,{class:`row`,children:[t(`input`,{type:`search`,class:`field`,"aria-label":A(`find`),placeholder:A(`find`),onInput:({currentTarget:e})=>r.value=e.value}),t(d,{icon:g,onClick:()=>N({view:`new`}),children:A(`new`)})]}),t(`div`,{class:`row article-tools`,children:[t(`span`,{class:`grow soft small-text`,role:`status`,children:[A(`count`,{count:a.length}),` · `,A(`search.${e.search}`,{error:e.search_error??``})]}),t(d,{small:!0,onClick:()=>N({view:`import`}),children:A(`import`)}),t(d,{small:!0,onClick:()=>N({view:`versions`}),children:A(`versions`)})]}),t(`ul`,{children:[a.slice(0,$).map(({id:e,title:r,language:i,internal:a,embedding_failed:o})=>t(`li`,{children:t(`button`,{type:`button`,"aria-current":n===e||void 0,onClick:()=>N({article:e}),children:[t(`span`,{class:`row`,children:[t(`span`,{class:`cut grow`,dir:`auto`,children:r}),i&&t(`span`,{class:`soft small-text`,children:c(i)}),a&&t(`span`,{class:`small-text article-internal`,children:A(`field.internal`)})]}),o&&t(`span`,{class:`soft small-text`,children:A(`search.rejected`)})]})},e)),a.length>$&&t(`li`,{class:`empty`,children:A(`narrow`)})]})]})}
export{ce as Articles};